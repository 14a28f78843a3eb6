// Runs the rollout, a later change and the undo of varied deployments, on machines that are temporary folders.

#include "common/output/file_patch.h"
#include "pairing/rollout/varied_stacks.h"
#include "pairing/undo/undo.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QRegularExpression>

#include <array>

using namespace halab;
using namespace halab::test;

namespace {

constexpr std::array stackKinds{"compose", "units", "compose", "units", "packages"};

/// Returns the paths whose content, mode or owner differs, or that only one snapshot has.
std::string findChangedPaths(const MockMachines::Snapshot& before, const MockMachines::Snapshot& after)
{
    MockMachines::Snapshot out;
    std::ranges::set_symmetric_difference(before, after, std::inserter(out, out.end()));
    return joined(out, " ", &MockMachines::Snapshot::value_type::first);
}

MockMachines::Snapshot selectPrivateFiles(MockMachines::Snapshot files)
{
    std::erase_if(files, [](const auto& file) { return !file.second.contains(privateMark); });
    return files;
}

} // namespace

class PairRolloutRunTest : public QObject {
    Q_OBJECT

    std::unique_ptr<MockMachines> m_machines;
    VariedStack m_stack;
    pairing::PairOptions m_options;

    void install(const std::string& kind, unsigned seed, bool hasTwoMachines)
    {
        std::mt19937 random(seed);
        m_machines = std::make_unique<MockMachines>(kind == "compose" ? "/etc/sysctl" : "/etc/|/lib/systemd|/var/lib");
        StackInstaller installer(*m_machines, random);
        if (kind == "compose")
            m_stack = installer.installCompose();
        else
            m_stack = kind == "units" ? installer.installUnits() : installer.installPackages();
        m_options = {.machines = hasTwoMachines ? twoMachines : std::vector<std::string>(),
            .folder = m_machines->root() + m_stack.folder};
        m_machines->write("second", "/home/notes.txt", "The second machine's own file.\n");
    }

    /// Changes the user's files. Returns the steps, or none after a failure.
    std::vector<pairing::RolloutStep> changeFiles(bool undoes) const
    {
        const auto input =
            deploy::readDeployment(deploy::collectFiles(makeMachineHost()->host().disk(), {m_options.folder}).value());
        const auto result = undoes ? pairing::planUndo(input, m_options) : pairing::planPair(input, m_options);
        const auto patch = app::makeFilePatch(
            {.folder = m_options.folder, .base = {}, .texts = input.files}, result.files, result.removedFiles);
        if (!result.problem.empty() || !patch || !patch->apply())
            qWarning("%s", printPair(result).c_str());
        return result.rollout;
    }

    /// Returns the output of the first step that fails, or an empty string.
    std::string runSteps(const std::vector<pairing::RolloutStep>& steps) const
    {
        if (steps.empty())
            return "there are no steps";
        for (const pairing::RolloutStep& step : steps)
            if (const std::string commands = joined(formatCommands(step), "\n"); commands != "sh pair.sh test")
                if (std::string failure = m_machines->run(commands, m_stack.folder, !step.machine.empty());
                    !failure.empty())
                    return failure;
        return {};
    }
    std::string runScript(const std::string& command) const
    {
        return m_machines->run("sh pair.sh " + command, m_stack.folder);
    }

    /// Returns the configuration files that the machines do not both have in the same form.
    std::string findDifferentConfiguration() const
    {
        const auto select = [&](const std::string& machine, const std::string& folder) {
            MockMachines::Snapshot out;
            for (const auto& [path, text] : m_machines->snapshot(machine))
                for (const char* name : {"/prometheus.yml", "/alertmanager.yml", "/rules/", "/secrets/"})
                    if (path.starts_with(folder + name))
                        out[path.substr(folder.size())] = text;
            return out;
        };
        return findChangedPaths(
            select("first", m_stack.configuration), select("second", m_stack.configurationOnSecond));
    }

    /// Deletes a rule file, adds one, and replaces the secret.
    void makeLaterChange() const
    {
        for (const std::string& folder : std::set{m_stack.configuration, m_stack.configurationInFolder}) {
            std::string routes = m_machines->read("first", folder + "/alertmanager.yml");
            replaceAll(routes, "secrets/pager", "\"secrets/new pager\"");
            m_machines->write("first", folder + "/alertmanager.yml", routes);
            m_machines->write("first", folder + "/secrets/new pager", "http://chat.example.org/", 0600);
            std::filesystem::remove(m_machines->pathOn("first", folder + "/secrets/pager"));
            std::filesystem::rename(m_machines->pathOn("first", folder + "/rules/old.yml"),
                m_machines->pathOn("first", folder + "/rules/new.yml"));
        }
    }

private Q_SLOTS:
    void rollsOutChangesAndUndoes_data()
    {
        QTest::addColumn<unsigned>("seed");
        const int count = std::max(qEnvironmentVariableIntValue("HALAB_SEEDS"), 20);
        for (unsigned seed = 0; int(seed) < count; ++seed)
            if (isWholeSweep() || seed == 0 || seed == 1 || seed == 4) // the sample has each kind once
                QTest::addRow("%s, seed %u", stackKinds.at(seed % stackKinds.size()), seed) << seed;
    }
    void rollsOutChangesAndUndoes()
    {
        QFETCH(unsigned, seed);
        const std::string kind = stackKinds.at(seed % stackKinds.size());
        const bool hasTwoMachines = seed % 3 != 0;
        install(kind, seed, hasTwoMachines);
        auto first = m_machines->snapshot("first");
        auto second = m_machines->snapshot("second");

        QCOMPARE(runSteps(changeFiles(false)), "");
        const auto countRunning = [&](const char* machine) {
            const auto isServer = [](const auto& file) {
                return file.first.starts_with("/.state/") && !file.first.ends_with("exporter");
            };
            return std::ranges::count_if(m_machines->snapshot(machine), isServer);
        };
        QCOMPARE(countRunning("first"), hasTwoMachines ? 2 : 4);
        QCOMPARE(countRunning("second"), hasTwoMachines ? 2 : 0);
        if (hasTwoMachines) {
            QCOMPARE(findDifferentConfiguration(), "");
            for (const std::string& folder : m_stack.secondDataFolders) {
                QVERIFY2(std::filesystem::is_directory(m_machines->pathOn("second", folder)), folder.c_str());
                m_machines->write("second", folder + "/wal/00000001", "the second's samples");
                second[folder + "/wal/00000001"] = m_machines->snapshot("second").at(folder + "/wal/00000001");
            }
        }

        const auto paired = m_machines->snapshot("first");
        makeLaterChange();
        const auto changed = m_machines->snapshot("first");
        std::erase_if(first, [&](const auto& file) { return !changed.contains(file.first); });
        for (const auto& [path, text] : changed)
            if (!paired.contains(path) || paired.at(path) != text)
                first[path] = text;
        if (hasTwoMachines) {
            QVERIFY(runScript("compare").contains("rules/new.yml"));
            m_machines->write(
                "second", "/.state/secret", m_machines->root() + m_stack.configurationOnSecond + "/secrets/pager");
            QCOMPARE(runScript("sync"), "");
            QCOMPARE(findDifferentConfiguration(), "");
        }
        QCOMPARE(findChangedPaths(selectPrivateFiles(m_machines->snapshot("second")), {}), "");
        QCOMPARE(findChangedPaths(selectPrivateFiles(m_machines->snapshot("first")), selectPrivateFiles(first)), "");

        const auto undo = changeFiles(true);
        const std::string commands =
            joined(undo, "\n", [](const auto& step) { return joined(formatCommands(step), "\n"); });
        const auto findFirst = [&](const char* pattern) {
            return QString::fromStdString(commands).indexOf(QRegularExpression(pattern));
        };
        const auto reload = findFirst("(HUP|restart|recreate|exec) prometheus( |\n)");
        QVERIFY2(reload >= 0 && reload < findFirst("pair.sh remove|disable --now|docker stop"), commands.c_str());
        QCOMPARE(runSteps(undo), "");
        QCOMPARE(findChangedPaths(m_machines->snapshot("first"), first), "");
        if (hasTwoMachines) { // the last step is for both machines, and the packages stay
            QCOMPARE(m_machines->run(joined(formatCommands(undo.back()), "\n"), m_stack.folder, true), "");
            if (kind == "packages")
                second.merge(m_machines->snapshot("packages"));
        }
        QCOMPARE(findChangedPaths(m_machines->snapshot("second"), second), "");
    }

    void leavesForeignFilesAlone_data()
    {
        QTest::addColumn<bool>("isData");
        QTest::newRow("configuration") << false;
        QTest::newRow("data") << true;
    }
    void leavesForeignFilesAlone()
    {
        QFETCH(bool, isData);
        install("units", 1, true);
        const std::string path = isData ? m_stack.secondDataFolders.front() : m_stack.configuration + "/prometheus.yml";
        m_machines->write("second", isData ? path + "/lock" : path, "somebody else's");
        const auto before = m_machines->snapshot("second");
        const std::string failure = runSteps(changeFiles(false));
        QVERIFY2(failure.contains(path + "\nNothing was copied"), failure.c_str());
        QCOMPARE(findChangedPaths(m_machines->snapshot("second"), before), "");

        QCOMPARE(runScript("start --replace"), "");
        QCOMPARE(m_machines->run("sh pair/pair.sh remove", m_stack.folder, true), "");
        QCOMPARE(findChangedPaths(m_machines->snapshot("second"), before), "");
    }

    /// The cases share one rollout, which takes seconds.
    void testSaysWhatTheCountersShow()
    {
        struct Case {
            std::vector<std::string> counters; ///< Those that the test alert raises from 0 to 1.
            std::string failure;
            bool isMuted = false;
        };
        const std::string begun = "notifications_total", ended = "notification_requests_total";
        install("units", 1, true);
        QCOMPARE(runSteps(changeFiles(false)), "");
        for (const auto& [counters, failure, isMuted] :
            std::vector<Case>{{{begun, ended}, ""}, {{begun}, "has not answered"},
                {{begun, ended, "notification_requests_failed_total"}, "could not deliver"}, {{}, "has sent nothing"},
                {{}, "mutes the test alert", true}}) {
            std::filesystem::remove(m_machines->pathOn("second", "/.state/test-alert"));
            std::string metrics;
            for (const std::string& name : counters)
                metrics += "alertmanager_" + name + "{integration=\"webhook\"} 1\n";
            m_machines->write("", "counters", metrics);
            if (isMuted)
                m_machines->write("", "muted", "");
            const std::string output = runScript("test alertname=Test");
            QVERIFY2(output.empty() == failure.empty() && output.contains(failure), (failure + ": " + output).c_str());
        }
    }

    void syncNamesAnEditThatIsNotInstalled()
    {
        install("units", 1, true);
        QCOMPARE(runSteps(changeFiles(false)), "");
        m_machines->write("first", m_stack.configurationInFolder + "/rules/mine.yml", "groups: []\n");
        QVERIFY(runScript("sync").contains("rules/mine.yml differs from"));
        QCOMPARE(runScript("sync --installed"), "");
        m_machines->write("first", m_stack.configuration + "/rules/mine.yml", "groups: []\n");
        QCOMPARE(runScript("sync"), "");
    }

    void stopsAtDataFolderInUse()
    {
        install("units", 1, false);
        m_machines->write("first", m_stack.secondDataFolders.front() + "-2/table", "somebody else's");
        QVERIFY(runSteps(changeFiles(false)).ends_with("STOP\n"));
    }
};

HALAB_TEST(PairRolloutRunTest, "rollout_run")
#include "rollout_run_test.moc"
