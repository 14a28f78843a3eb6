// Stops each command that writes several files before each of its system calls that change the disk. SIGKILL at that
// moment would leave the folder as it is then. The test restores each such state, and repeats the command.

#include "installed/traced_command.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

using namespace halab::test;

namespace {

constexpr char laterEdit[] = "# edited after the kill\n";

bool hasJournal(const FolderState& state)
{
    return std::ranges::any_of(state, [](const auto& file) { return file.first.ends_with(".halab-journal"); });
}

bool holdsText(const FolderState& state, const std::string& text)
{
    return std::ranges::any_of(state, [&](const auto& file) { return file.second.content.contains(text); });
}

/// Returns the paths in which the states differ. A repeated command may leave one more backup.
std::string listDifferences(const FolderState& state, const FolderState& other)
{
    FolderState differences;
    std::ranges::set_symmetric_difference(state, other, std::inserter(differences, differences.end()));
    std::string out;
    for (const auto& file : differences)
        if (!file.first.contains(".halab-backup/"))
            out += file.first + ' ';
    return out;
}

/// Repeats one command on many states of its folder.
class CommandRepeater {
public:
    CommandRepeater(std::string folder, std::string command)
        : m_folder(std::move(folder))
        , m_command(std::move(command))
    {
    }

    /// Returns the state in which the command leaves `start`, and adds the states in which it recovers to `passed`.
    /// Most runs recover to the same state. Only the first of them goes on from there, unless HALAB_CASES is "all".
    FolderState repeat(const FolderState& start, std::set<FolderState>* passed = nullptr)
    {
        restoreFolderState(m_folder, start);
        std::optional<FolderState> recovered;
        traceDiskChanges(m_folder, m_command, [&](const FolderState& state) {
            if (!recovered && !hasJournal(state))
                recovered = state;
            if (!recovered && passed)
                passed->insert(state);
            return !recovered || !m_results.contains(*recovered) || qgetenv("HALAB_CASES") == "all";
        });
        if (qgetenv("HALAB_CASES") == "all" || !recovered)
            return readFolderState(m_folder);
        return m_results.try_emplace(*recovered, readFolderState(m_folder)).first->second;
    }

private:
    std::string m_folder, m_command;
    std::map<FolderState, FolderState> m_results;
};

} // namespace

class InterruptedWritesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void repeatedCommandFinishesTheJob_data()
    {
        QTest::addColumn<QString>("preparation"); // Each line with "# mine" must survive.
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("editedFile"); // If not empty, each state is also tried with an edit of this file.
        QTest::addColumn<bool>("stopsRecovery"); // If true, the repeated command is stopped at each call, too.
        const QString single = "cp -r \"$HALAB_SOURCE_DIR/docs/examples/single\" x; chmod 600 x/conf/alertmanager.yml;"
                               "echo '# mine' >>x/conf/prometheus.yml;",
                      pair = "halab pair x --only=alertmanager --apply",
                      exported = "halab export lose-one-prometheus --no-trial --replace -o x",
                      pack = "halab pack silence-sync --folder=page --replace -o x";
        QTest::newRow("pair --apply") << single << pair << "x/compose.yaml" << false;
        QTest::newRow("pair --undo") << single + pair << "halab pair x --undo --apply"
                                     << "x/compose.yaml" << true;
        QTest::newRow("export --replace")
            << exported + "; echo '# mine' >>x/compose.yaml; echo own >x/own; echo '# mine 2' >>x/conf/rules.yml"
            << exported + " --name=other"
            << "x/compose.yaml" << false;
        QTest::newRow("pack --replace") << "mkdir page; echo '</head>var packing = ' >page/index.html;"
                                           "touch page/{icon.png,service-worker.js};" +
                pack + "; echo '# mine' >>x/index.html"
                                        << pack + " --title=Other"
                                        << "x/index.html" << true;
        QTest::newRow("save")
            << "printf 'save x\\nquit\\n' >script"
            << "halab run \"$HALAB_SOURCE_DIR/docs/examples/single\" --runtime=simulated --script=script"
            << "" << false;
        QTest::newRow("new") << "true"
                             << "halab new ./x"
                             << "" << true;
    }
    static void repeatedCommandFinishesTheJob()
    {
        QFETCH(const QString, preparation);
        QFETCH(const QString, command);
        QFETCH(const QString, editedFile);
        QFETCH(const bool, stopsRecovery);
        const QTemporaryDir top;
        const std::string folder = top.filePath("work").toStdString();
        restoreFolderState(folder, {});
        QCOMPARE(runInFolderQuietly(folder, preparation.toStdString()), 0);
        const FolderState before = readFolderState(folder);
        std::set<FolderState> states;
        QCOMPARE(traceDiskChanges(folder, command.toStdString(),
                     [&](const FolderState& state) {
                         states.insert(state);
                         return true;
                     }),
            0);
        const FolderState after = readFolderState(folder);
        QVERIFY(states.size() > 10 && !listDifferences(before, after).empty());

        CommandRepeater repeater(folder, command.toStdString());
        std::set<FolderState> recoveryStates;
        const auto findFault = [&](const FolderState& state, std::set<FolderState>* passed) {
            const FolderState result = repeater.repeat(state, passed);
            std::string fault = listDifferences(result, after);
            for (const char* line : {"# mine\n", "# mine 2\n"})
                if (holdsText(before, line) && !holdsText(result, line))
                    fault += std::string("lost ") + line;
            return fault.empty() ? fault : fault + "from a state with " + listDifferences(state, before);
        };
        for (const FolderState& state : sampleOf(states))
            QCOMPARE(findFault(state, stopsRecovery ? &recoveryStates : nullptr), "");
        for (const FolderState& state : sampleOf(recoveryStates))
            QCOMPARE(findFault(state, nullptr), "");
        qInfo("%zu states of the command, %zu of its recovery", states.size(), recoveryStates.size());

        for (FolderState state : sampleOf(editedFile.isEmpty() ? std::set<FolderState>() : states)) {
            state.at(editedFile.toStdString()).content += laterEdit;
            for (auto& file : state) // An editor may replace the file.
                file.second.hardLinkOf.clear();
            const FolderState result = repeater.repeat(state);
            QVERIFY2(holdsText(result, laterEdit) && holdsText(result, "# mine\n") && !hasJournal(result),
                listDifferences(state, before).c_str());
            if (command.startsWith("halab pair")) // It takes its change out of the edited file.
                QVERIFY2(QString::fromStdString(result.at(editedFile.toStdString()).content).simplified() ==
                        QString::fromStdString(after.at(editedFile.toStdString()).content + laterEdit).simplified(),
                    listDifferences(state, before).c_str());
        }
    }
};

HALAB_TEST(InterruptedWritesTest, "interrupted_writes")
#include "interrupted_writes_test.moc"
