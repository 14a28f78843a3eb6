// Corrupts a valid deployment at random, and tests that `halab check` reports a load error exactly when promtool or
// amtool rejects the file.

#include "deploy/composed_pair.h"
#include "oracle/processes.h"
#include "support/installed.h"
#include "support/registry.h"

#include <QTemporaryDir>
#include <QtTest>

#include <random>

using namespace halab::test;

class DamagedDeploymentTest : public QObject {
    Q_OBJECT

    /// Returns `text` with one random editing mistake.
    static QByteArray withRandomMistake(const QByteArray& text, std::mt19937& random)
    {
        static const QByteArrayList values{"30", "15 s", "", "[a]", "{a: b}", "Pager", "true", "-1", "0s", "1.5h", "2h",
            "up = 0", "rate(up)", "'('", "a-b", "watchers", "pager", "ftp://host/", "'a", "null"};
        const auto randomBelow = [&](qsizetype count) {
            return static_cast<qsizetype>(random() % static_cast<unsigned>(count));
        };
        auto lines = text.split('\n');
        const auto lineIndex = randomBelow(lines.size() - 1);
        const QByteArray line = lines[lineIndex];
        const auto colon = line.indexOf(": ");
        // Use a template only on lines that have one. Elsewhere, double braces count as another tool's placeholder.
        const QByteArray value = line.contains("{{") ? "'{{ $value | loud }}'" : values[randomBelow(values.size())];
        switch (randomBelow(9)) {
        case 0:
            lines.removeAt(lineIndex);
            break;
        case 1:
            lines.insert(lineIndex, line);
            break;
        case 2:
            lines[lineIndex] = line.startsWith("  ") && randomBelow(2) == 0 ? line.mid(2) : "  " + line;
            break;
        case 3:
            lines[lineIndex].remove(randomBelow(line.size()), 1);
            break;
        case 4:
            lines[lineIndex].insert(randomBelow(line.size()), ":-\t\"[sX "[randomBelow(8)]);
            break;
        case 5:
            lines = lines.mid(0, lineIndex);
            break;
        default:
            lines[lineIndex] = (colon < 0 ? line : line.left(colon + 1)) + " " + value;
        }
        return lines.join('\n');
    }

private Q_SLOTS:
    void rejectsSameFilesAsUpstreamTools_data()
    {
        QTest::addColumn<QString>("file");
        for (const char* file : {"prometheus.yml", "rules.yml", "alertmanager.yml"})
            QTest::newRow(file) << file;
    }
    void rejectsSameFilesAsUpstreamTools()
    {
        QFETCH(const QString, file);
        const bool isAlertmanagerConfig = file == "alertmanager.yml";
        const QString tool = findInstalledProgram(isAlertmanagerConfig ? "amtool" : "promtool");
        if (tool.isEmpty())
            QSKIP(isAlertmanagerConfig ? "amtool is not installed" : "promtool is not installed");
        const auto validFiles = composed::makePairFiles(
            "v" + comparedPrometheus().toStdString() + ".0", "v" + comparedAlertmanager().toStdString() + ".0");
        const QTemporaryDir folder;
        writeFile(folder.filePath("prometheus.yml"), composed::prometheusYml);
        writeFile(folder.filePath("rules.yml"), composed::rulesYml);
        const auto arguments = isAlertmanagerConfig ? QStringList{"check-config", folder.filePath(file)}
                                                    : QStringList{"check", "config", folder.filePath("prometheus.yml")};
        const int seed = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        const int count = std::max(30, qEnvironmentVariableIntValue("HALAB_CASES"));
        std::mt19937 random(static_cast<unsigned>(seed));
        const std::string name = "conf/" + file.toStdString();
        int rejectedCount = 0;
        for (int i = 0; i < count; ++i) {
            const auto text = withRandomMistake(QByteArray::fromStdString(validFiles.at(name)), random);
            writeFile(folder.filePath(file), text);
            const auto toolResult = run(tool, arguments);
            QVERIFY(toolResult.code >= 0);
            auto texts = validFiles;
            texts[name] = text.toStdString();
            const auto input = halab::deploy::readDeployment(texts);
            const bool isRejected = std::ranges::any_of(halab::lint::checkDeployment(input), [&](const auto& finding) {
                const bool isMissing = finding.rule == "rule-file-missing" && toolResult.code != 0;
                return finding.severity == halab::lint::Severity::Error && finding.location.file == name &&
                    (halab::lint::isLoaderFinding(finding) || isMissing);
            });
            QVERIFY2(isRejected == (toolResult.code != 0),
                ("seed " + QByteArray::number(seed) + ", case " + QByteArray::number(i) + "\ntheirs: " +
                    toolResult.out + toolResult.err + "\nours: " + composed::formatLintReport(input).c_str() + text)
                    .constData());
            rejectedCount += isRejected ? 1 : 0;
        }
        qInfo("%d of %d were refused", rejectedCount, count);
        QVERIFY(rejectedCount > 0 && rejectedCount < count);
    }
};

HALAB_TEST(DamagedDeploymentTest, "damaged_deployment")

#include "damaged_deployment_test.moc"
