// Tests that making any file or value of a deployment unreadable adds no lint error and is reported as a gap.

#include "composed_pair.h"
#include "deploy/paths.h"
#include "host/world.h"
#include "support/registry.h"

#include <QDir>
#include <QRegularExpression>
#include <QtTest>

#include <random>
#include <set>

using namespace halab;

class UnreadableTest : public QObject {
    Q_OBJECT

    struct Verdict {
        std::set<std::string> errors, findings; ///< rule IDs of the errors, and of the findings of any severity
        /// One line of text for each part of the deployment that could not be checked.
        std::set<std::string> gaps;
        bool hasServers = false;
    };

    static Verdict verdictOn(const deploy::Files& files)
    {
        const auto reading = deploy::readDeployment(files);
        Verdict out;
        for (const auto& one : deploy::lint::check(reading)) {
            // loader hints report the gap
            if (!deploy::lint::isOfLoader(one) || one.severity != deploy::lint::Severity::Hint)
                out.findings.insert(one.rule);
            if (one.severity == deploy::lint::Severity::Error)
                out.errors.insert(one.rule);
        }
        const auto coverage = deploy::lint::coverageOf(reading);
        for (const auto& one : coverage.gaps)
            out.gaps.insert(deploy::asLine(one.listed));
        out.hasServers = !coverage.groups.empty();
        return out;
    }

    /// Returns the files in `folder`, or the built-in Compose fixture if `folder` is empty.
    static deploy::Files filesOf(const QString& folder)
    {
        if (folder.isEmpty())
            return {.texts = test::composed::pair(), .unread = {}, .alone = {}};
        const auto machine = makeMachineHost();
        const auto all = deploy::collectFiles(machine->host().disk(), {folder.toStdString()});
        deploy::Files out;
        for (const auto& [name, text] : all.value().texts)
            out.texts.emplace(deploy::below(folder.toStdString(), name), text);
        return out;
    }

    static void addDeployments()
    {
        QTest::addColumn<QString>("folder");
        QTest::newRow("the composed pair") << QString();
        for (const char* kind : {"deployments", "examples"}) {
            const QDir all(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/deploy/" + kind);
            for (const QString& name : all.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
                QTest::addRow("%s/%s", kind, qPrintable(name)) << all.filePath(name);
        }
    }

    static std::string failure(const std::string& what, const deploy::Files& files)
    {
        return what + "\n" + test::composed::reportOn(deploy::readDeployment(files));
    }

private Q_SLOTS:
    void aFile_data() { addDeployments(); }
    void aFile()
    {
        QFETCH(const QString, folder);
        const auto sound = filesOf(folder);
        const auto before = verdictOn(sound);
        for (const auto& entry : sound.texts) {
            const std::string& name = entry.first;
            auto files = sound;
            files.texts.erase(name);
            files.unread.insert(name);
            const auto after = verdictOn(files);
            QVERIFY2(std::ranges::includes(before.errors, after.errors),
                failure("a new error without " + name, files).c_str());
            const bool isNamed = std::ranges::any_of(
                after.gaps, [&](const std::string& gap) { return gap.find(name) != std::string::npos; });
            const bool matters = name.ends_with(".yml") || name.ends_with(".yaml") || after.findings != before.findings;
            QVERIFY2(isNamed || !matters, failure(name + " is not named", files).c_str());
        }
    }

    void aKey_data() { addDeployments(); }
    void aKey()
    {
        QFETCH(const QString, folder);
        const auto sound = filesOf(folder);
        const auto before = verdictOn(sound);
        struct Value {
            std::string file;
            qsizetype at, size;
        };
        std::vector<Value> values;
        const QRegularExpression line(
            "^[ -]*[\\w.-]+: +([^|>&#\\s].*[^,\\[{\\n]|\\w)$", QRegularExpression::MultilineOption);
        for (const auto& [name, text] : sound.texts)
            if (name.ends_with(".yml") || name.ends_with(".yaml"))
                for (auto all = line.globalMatch(QString::fromLatin1(text.c_str())); all.hasNext();) {
                    const auto match = all.next();
                    values.push_back({name, match.capturedStart(1), match.capturedLength(1)});
                }
        const int seed = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        std::shuffle(values.begin(), values.end(), std::mt19937(static_cast<unsigned>(seed)));
        values.resize(std::min<std::size_t>(values.size(), std::max(25, qEnvironmentVariableIntValue("HALAB_CASES"))));
        std::string failures;
        for (const Value& value : values) {
            auto files = sound;
            std::string& text = files.texts.at(value.file);
            const auto at = static_cast<std::size_t>(value.at), size = static_cast<std::size_t>(value.size);
            const auto start = text.rfind('\n', at) + 1;
            const std::string what =
                "seed " + std::to_string(seed) + ", " + value.file + ", " + text.substr(start, at + size - start);
            text.replace(at, size, "'{{ hidden }}'");
            const auto after = verdictOn(files);
            if (!std::ranges::includes(before.errors, after.errors))
                failures += "\na new error: " + what;
            // A value that no rule reads needs no gap.
            else if (after.hasServers && after.findings != before.findings && after.gaps == before.gaps)
                failures += "\nno gap is named: " + what;
        }
        QVERIFY2(failures.empty(), failures.c_str());
    }
};

HALAB_TEST(UnreadableTest, "unreadable")

#include "unreadable_test.moc"
