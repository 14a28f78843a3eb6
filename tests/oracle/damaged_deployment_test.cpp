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
    static QByteArray damaged(const QByteArray& text, std::mt19937& random)
    {
        static const QByteArrayList values{"30", "15 s", "", "[a]", "{a: b}", "Pager", "true", "-1", "0s", "1.5h", "2h",
            "up = 0", "rate(up)", "'('", "a-b", "watchers", "pager", "ftp://host/", "'a", "null"};
        const auto below = [&](qsizetype count) {
            return static_cast<qsizetype>(random() % static_cast<unsigned>(count));
        };
        auto lines = text.split('\n');
        const auto at = below(lines.size() - 1);
        const QByteArray line = lines[at];
        const auto colon = line.indexOf(": ");
        // Use a template only on lines that have one. Elsewhere, double braces count as another tool's placeholder.
        const QByteArray value = line.contains("{{") ? "'{{ $value | loud }}'" : values[below(values.size())];
        switch (below(9)) {
        case 0:
            lines.removeAt(at);
            break;
        case 1:
            lines.insert(at, line);
            break;
        case 2:
            lines[at] = line.startsWith("  ") && below(2) == 0 ? line.mid(2) : "  " + line;
            break;
        case 3:
            lines[at].remove(below(line.size()), 1);
            break;
        case 4:
            lines[at].insert(below(line.size()), ":-\t\"[sX "[below(8)]);
            break;
        case 5:
            lines = lines.mid(0, at);
            break;
        default:
            lines[at] = (colon < 0 ? line : line.left(colon + 1)) + " " + value;
        }
        return lines.join('\n');
    }

private Q_SLOTS:
    void refusedAlike_data()
    {
        QTest::addColumn<QString>("file");
        for (const char* file : {"prometheus.yml", "rules.yml", "alertmanager.yml"})
            QTest::newRow(file) << file;
    }
    void refusedAlike()
    {
        QFETCH(const QString, file);
        const bool isOfAlertmanager = file == "alertmanager.yml";
        const QString tool = installed(isOfAlertmanager ? "amtool" : "promtool");
        if (tool.isEmpty())
            QSKIP(isOfAlertmanager ? "amtool is not installed" : "promtool is not installed");
        const auto sound = composed::pair(
            "v" + comparedPrometheus().toStdString() + ".0", "v" + comparedAlertmanager().toStdString() + ".0");
        const QTemporaryDir folder;
        writeFile(folder.filePath("prometheus.yml"), composed::prometheusYml);
        writeFile(folder.filePath("rules.yml"), composed::rulesYml);
        const auto arguments = isOfAlertmanager ? QStringList{"check-config", folder.filePath(file)}
                                                : QStringList{"check", "config", folder.filePath("prometheus.yml")};
        const int seed = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        const int count = std::max(30, qEnvironmentVariableIntValue("HALAB_CASES"));
        std::mt19937 random(static_cast<unsigned>(seed));
        const std::string name = "conf/" + file.toStdString();
        int refused = 0;
        for (int i = 0; i < count; ++i) {
            const auto text = damaged(QByteArray::fromStdString(sound.at(name)), random);
            writeFile(folder.filePath(file), text);
            const auto theirs = run(tool, arguments);
            QVERIFY(theirs.code >= 0);
            auto texts = sound;
            texts[name] = text.toStdString();
            const auto reading = halab::deploy::readDeployment(texts);
            const bool isRefused = std::ranges::any_of(halab::deploy::lint::check(reading), [&](const auto& one) {
                const bool isMissing = one.rule == "rule-file-missing" && theirs.code != 0;
                return one.severity == halab::deploy::lint::Severity::Error && one.place.file == name &&
                    (halab::deploy::lint::isOfLoader(one) || isMissing);
            });
            QVERIFY2(isRefused == (theirs.code != 0),
                ("seed " + QByteArray::number(seed) + ", case " + QByteArray::number(i) + "\ntheirs: " + theirs.out +
                    theirs.err + "\nours: " + composed::reportOn(reading).c_str() + text)
                    .constData());
            refused += isRefused ? 1 : 0;
        }
        qInfo("%d of %d were refused", refused, count);
        QVERIFY(refused > 0 && refused < count);
    }
};

HALAB_TEST(DamagedDeploymentTest, "damaged_deployment")

#include "damaged_deployment_test.moc"
