// Tests exports against the upstream binaries of each targeted release, which must accept the config files, rules and
// flags. Also uses `promtool test rules` to verify that an alert fires when one Prometheus stops.

#include "export/export_cases.h"
#include "export/export_support.h"
#include "oracle/processes.h"
#include "settings/yaml_values.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QDirIterator>

#include <map>

using namespace halab;
using namespace halab::test;

namespace {

/// Returns the path of the program `name` from Debian `release` (12, 13, or 14 for sid), or an empty string if it is
/// not available.
QString debianProgramPath(int release, const char* name)
{
    if (release == 12)
        return findInstalledProgram(name);
    const auto path = upstreamReleasesDir() + (release == 13 ? "/trixie/usr/bin/" : "/sid/usr/bin/") + name;
    return QFile::exists(path) ? path : QString();
}

/// Returns the job and the instance label of each static target in the prometheus.yml `text`.
std::multimap<std::string, std::string> instancesByJob(const std::string& text)
{
    std::multimap<std::string, std::string> out;
    const auto root = yaml::load(text, "prometheus.yml", yaml::Dialect::GoV2);
    for (const yaml::Node& job : yaml::itemsOf(root ? yaml::memberOf(&*root, "scrape_configs") : nullptr)) {
        std::map<std::string, std::string> names;
        for (const yaml::Node& rule : yaml::itemsOf(yaml::memberOf(&job, "relabel_configs")))
            if (rule.find("regex") != nullptr && rule.find("replacement") != nullptr)
                names[QString(rule.find("regex")->scalar.c_str()).remove(u'\\').toStdString()] =
                    rule.find("replacement")->scalar;
        for (const yaml::Node& group : yaml::itemsOf(yaml::memberOf(&job, "static_configs"))) {
            const yaml::Node* label = yaml::memberOf(yaml::memberOf(&group, "labels"), "instance");
            for (const yaml::Node& target : yaml::itemsOf(yaml::memberOf(&group, "targets")))
                out.emplace(job.find("job_name")->scalar,
                    names.try_emplace(target.scalar, (label != nullptr ? *label : target).scalar).first->second);
        }
    }
    return out;
}

} // namespace

class ExportProgramsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        for (const auto& name : halab::test::guidedLabs()) {
            const auto deployment = halab::test::readLabDeployment(name.toStdString());
            QVERIFY2(deployment, qPrintable(name));
            writeAllExports(name, *deployment);
        }
        for (const auto& exportCase : exportCases())
            writeAllExports(exportCase.name, deploy::readDeployment(exportCase.texts).deployment);
    }

    void upstreamToolsAcceptConfigs_data()
    {
        QTest::addColumn<int>("release");
        QTest::addColumn<QString>("target");
        QTest::newRow("Debian 12") << 12 << "debian";
        QTest::newRow("Debian 13") << 13 << "debian";
        QTest::newRow("current images") << 14 << "compose";
    }
    void upstreamToolsAcceptConfigs()
    {
        QFETCH(int, release);
        QFETCH(QString, target);
        const QString promtool = debianProgramPath(release, "promtool"), amtool = debianProgramPath(release, "amtool");
        if (promtool.isEmpty() || amtool.isEmpty())
            QSKIP("the programs of this release are not at hand");
        QStringList configurations, rules, alertmanagers;
        QDirIterator files(m_folder.path(), {"*.yml"}, QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            const QString path = files.next();
            // This case uses Consul discovery, which the Prometheus build in Debian sid also lacks.
            const bool isUnsupported =
                release == 14 && path.contains("later than Debian") && path.endsWith("/prometheus.yml");
            if (!path.contains("/" + target + "/") || path.contains("/machine-2/") || path.endsWith(".test.yml") ||
                isUnsupported)
                continue;
            QFile file(path);
            QVERIFY(file.open(QIODevice::ReadOnly));
            if (path.endsWith("/prometheus.yml"))
                configurations << path;
            else if (path.endsWith("/alertmanager.yml"))
                alertmanagers << path;
            else if (file.readAll().contains("groups:"))
                rules << path;
        }
        QVERIFY(configurations.size() > 20 && alertmanagers.size() > 20 && rules.size() > 20);
        expectSuccess(promtool, QStringList{"check", "config", "--syntax-only"} + configurations);
        QStringList check{"check", "rules"};
        if (release == 14) // the export enables this feature if its rules need it
            check.prepend("--enable-feature=promql-experimental-functions");
        expectSuccess(promtool, check + rules);
        expectSuccess(amtool, QStringList{"check-config"} + alertmanagers);
    }

    /// Checks only that the exported flags parse. Each server runs with the flags plus --version, and would reject an
    /// unknown flag before printing its version.
    void upstreamServersAcceptFlags_data()
    {
        QTest::addColumn<int>("release");
        QTest::newRow("Debian 12") << 12;
        QTest::newRow("Debian 13") << 13;
        QTest::newRow("current images") << 14;
    }
    void upstreamServersAcceptFlags()
    {
        QFETCH(int, release);
        for (const auto& exportCase : exportCases())
            for (const char* program : {"prometheus", "prometheus-alertmanager"}) {
                const QString path = debianProgramPath(release, program);
                if (path.isEmpty())
                    QSKIP("the programs of this release are not at hand");
                const auto folder =
                    QString(exportCase.name) + (release == 14 ? "/compose/" : "/debian/machine-1/etc/default/");
                QStringList flags =
                    release == 14 ? flagsIn(folder + "compose.yaml", program) : flagsIn(folder + program);
                flags.removeAll("--web.enable-otlp-receiver"); // Debian's next release is built without it
                const auto result = run(path, flags + QStringList{"--version"});
                QVERIFY2(result.code == 0,
                    (exportCase.name + ("\n" + flags.join(' ').toUtf8()) + "\n" + result.err).constData());
            }
    }

    void alertFiresWhenOnePrometheusStops()
    {
        const QString promtool = debianProgramPath(12, "promtool");
        if (promtool.isEmpty())
            QSKIP("promtool is not installed");
        QStringList tests;
        QDirIterator files(m_folder.path(), {"prometheus.yml"}, QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            const QString path = files.next();
            if (!path.contains("/debian/machine-1/") || !QFile::exists(QString(path).replace("machine-1", "machine-2")))
                continue;
            QFile file(path);
            QVERIFY(file.open(QIODevice::ReadOnly));
            std::string series;
            int servers = 0;
            for (const auto& [job, target] : instancesByJob(file.readAll().toStdString())) {
                const bool isServer = target.ends_with(":9090");
                servers += isServer ? 1 : 0;
                series += "  - {series: 'up{job=\"" + job + "\",instance=\"" + target +
                    "\"}', values: " + (isServer && servers == 2 ? "1x5 0x55" : "1x60") + "}\n";
            }
            const QDir folder = QFileInfo(path).dir();
            if (servers < 2 || !folder.exists("ha.yml"))
                continue;
            QStringList rules = folder.entryList({"*.yml"}, QDir::Files);
            rules.removeAll("prometheus.yml");
            rules.removeAll("alertmanager.yml");
            rules.removeAll("amtool.yml");
            rules.removeAll("doors.yml"); // a list of targets
            tests << folder.filePath("down.test.yml");
            const std::string test = "rule_files: [" + rules.join(", ").toStdString() +
                "]\nevaluation_interval: 30s\ntests:\n- interval: 30s\n  input_series:\n" + series +
                "  promql_expr_test:\n  - expr: 'count(ALERTS{alertstate=\"firing\",alertname!=\"Watchdog\"}) > bool "
                "0'\n" +
                "    eval_time: 25m\n    exp_samples: [{labels: '{}', value: 1}]\n";
            writeFile(tests.back(), QByteArray::fromStdString(test));
        }
        QVERIFY(tests.size() > 15);
        expectSuccess(promtool, QStringList{"test", "rules"} + tests);
    }

    void exportContainsExpectedText_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("isPresent");
        for (const auto& exportCase : exportCases())
            for (const auto& [target, text, isThere] : exportCase.expected)
                QTest::addRow("%s, %s: %s%s", exportCase.name, target, isThere ? "" : "not ", text)
                    << target << text << isThere;
    }
    void exportContainsExpectedText()
    {
        QFETCH(QString, target);
        QFETCH(QString, text);
        QFETCH(bool, isPresent);
        const QString name = QString(QTest::currentDataTag()).section(',', 0, 0);
        std::string allText;
        QDirIterator files(m_folder.filePath(name + "/" + target), QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            allText += "== " + file.fileName().toStdString() + "\n" + file.readAll().toStdString();
        }
        QVERIFY2((allText.contains(text.toStdString())) == isPresent, allText.c_str());
    }

private:
    void writeAllExports(const QString& name, const deploy::Deployment& deployment)
    {
        for (const auto& target : exports::exportTargets()) {
            const auto exported = exports::exportDeployment(deployment, target, newestReleases(target.name));
            QVERIFY2(exported, exported ? "" : (name.toStdString() + ": " + exported.error().toString()).c_str());
            writeTexts(textsOf(*exported), m_folder.filePath(name + "/" + QString::fromUtf8(target.name.data())));
        }
    }

    static void expectSuccess(const QString& program, const QStringList& arguments)
    {
        const auto result = run(program, arguments, 120'000);
        QByteArray errorOutput;
        for (const auto& line : (result.out + "\n" + result.err).split('\n'))
            if (!line.contains("SUCCESS") && !line.trimmed().isEmpty() && !line.startsWith("Found") &&
                !line.startsWith(" - "))
                errorOutput += line + "\n";
        QVERIFY2(result.code == 0, errorOutput.constData());
    }

    /// Returns a server's flags from the exported file `name`. If `program` is empty, reads ARGS="…" from an
    /// environment file. Otherwise reads a Compose file and returns the command of the first service that runs
    /// `program`.
    QStringList flagsIn(const QString& name, const QString& program = {}) const
    {
        QFile file(m_folder.filePath(name));
        if (!file.open(QIODevice::ReadOnly))
            return {};
        const QString text = QString::fromUtf8(file.readAll());
        if (program.isEmpty())
            return text.section("ARGS=\"", 1).section('"', 0, 0).split(' ', Qt::SkipEmptyParts);
        const auto root = yaml::load(text.toStdString(), "compose.yaml");
        for (const yaml::Member& service : root ? root->find("services")->members : std::vector<yaml::Member>{}) {
            const yaml::Node* image = service.value.find("image");
            const bool runsProgram = image != nullptr &&
                image->scalar.starts_with(program == "prometheus" ? "prom/prometheus:" : "prom/alertmanager:");
            QStringList out;
            for (const yaml::Node& argument : yaml::itemsOf(service.value.find("command")))
                out << QString::fromStdString(argument.scalar);
            if (runsProgram)
                return out;
        }
        return {};
    }

    QTemporaryDir m_folder;
};

HALAB_TEST(ExportProgramsTest, "export_programs")
#include "export_programs_test.moc"
