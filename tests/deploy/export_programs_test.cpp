// Tests that the upstream binaries of each targeted release accept an export's config files, rules and flags. Rule unit
// tests with promtool show that an alert fires when one Prometheus stops.

#include "deploy/export_cases.h"
#include "deploy/export_support.h"
#include "deploy/yaml_values.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QDirIterator>

#include <map>

using namespace halab;
using namespace halab::test;

namespace {

/// Returns the path of the program `name` from Debian `release` (12, 13, or 14 for sid), or an empty string if it is
/// not available.
QString original(int release, const char* name)
{
    if (release == 12)
        return installed(name);
    const auto path = unpackedOriginals() + (release == 13 ? "/trixie/usr/bin/" : "/sid/usr/bin/") + name;
    return QFile::exists(path) ? path : QString();
}

/// Returns the static targets in the prometheus.yml `text`, keyed by job name.
std::multimap<std::string, std::string> targetsOf(const std::string& text)
{
    std::multimap<std::string, std::string> out;
    const auto root = yaml::load(text, "prometheus.yml", yaml::Dialect::GoV2);
    for (const yaml::Node& job : deploy::itemsOf(root ? deploy::memberOf(&*root, "scrape_configs") : nullptr))
        for (const yaml::Node& group : deploy::itemsOf(deploy::memberOf(&job, "static_configs")))
            for (const yaml::Node& target : deploy::itemsOf(deploy::memberOf(&group, "targets")))
                out.emplace(job.find("job_name")->scalar, target.scalar);
    return out;
}

} // namespace

class ExportProgramsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        for (const auto& name : QDir(sourceFolder() + "/labs").entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            const auto deployment = halab::test::lab(name.toStdString());
            QVERIFY2(deployment, qPrintable(name));
            write(name, *deployment);
        }
        for (const auto& one : exportCases())
            write(one.name, deploy::readDeployment(one.texts).deployment);
    }

    void programsTakeIt_data()
    {
        QTest::addColumn<int>("release");
        QTest::addColumn<QString>("target");
        QTest::newRow("Debian 12") << 12 << "debian";
        QTest::newRow("Debian 13") << 13 << "debian";
        QTest::newRow("current images") << 14 << "compose";
    }
    void programsTakeIt()
    {
        QFETCH(int, release);
        QFETCH(QString, target);
        const QString promtool = original(release, "promtool"), amtool = original(release, "amtool");
        if (promtool.isEmpty() || amtool.isEmpty())
            QSKIP("the programs of this release are not at hand");
        QStringList configurations, rules, alertmanagers;
        QDirIterator files(m_folder.path(), {"*.yml"}, QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            const QString path = files.next();
            // Debian's next release is built without Consul, too.
            const bool isBeyond =
                release == 14 && path.contains("later than Debian") && path.endsWith("/prometheus.yml");
            if (!path.contains("/" + target + "/") || path.contains("/machine-2/") || isBeyond)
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
        expectTaken(promtool, QStringList{"check", "config", "--syntax-only"} + configurations);
        QStringList check{"check", "rules"};
        if (release == 14) // the export enables this feature if its rules need it
            check.prepend("--enable-feature=promql-experimental-functions");
        expectTaken(promtool, check + rules);
        expectTaken(amtool, QStringList{"check-config"} + alertmanagers);
    }

    /// Running with --version suffices, because an unknown flag is reported first.
    void programsKnowTheFlags_data()
    {
        QTest::addColumn<int>("release");
        QTest::newRow("Debian 12") << 12;
        QTest::newRow("Debian 13") << 13;
        QTest::newRow("current images") << 14;
    }
    void programsKnowTheFlags()
    {
        QFETCH(int, release);
        for (const auto& one : exportCases())
            for (const char* program : {"prometheus", "prometheus-alertmanager"}) {
                const QString path = original(release, program);
                if (path.isEmpty())
                    QSKIP("the programs of this release are not at hand");
                const auto folder =
                    QString(one.name) + (release == 14 ? "/compose/" : "/debian/machine-1/etc/default/");
                QStringList flags =
                    release == 14 ? flagsIn(folder + "compose.yaml", program) : flagsIn(folder + program);
                flags.removeAll("--web.enable-otlp-receiver"); // Debian's next release is built without it
                const auto ran = run(path, flags + QStringList{"--version"});
                QVERIFY2(ran.code == 0, (one.name + ("\n" + flags.join(' ').toUtf8()) + "\n" + ran.err).constData());
            }
    }

    void aStopIsNoticed()
    {
        const QString promtool = original(12, "promtool");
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
            for (const auto& [job, target] : targetsOf(file.readAll().toStdString())) {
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
        expectTaken(promtool, QStringList{"test", "rules"} + tests);
    }

    void said_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("isThere");
        for (const auto& one : exportCases())
            for (const auto& [target, text, isThere] : one.expected)
                QTest::addRow("%s, %s: %s%s", one.name, target, isThere ? "" : "not ", text)
                    << target << text << isThere;
    }
    void said()
    {
        QFETCH(QString, target);
        QFETCH(QString, text);
        QFETCH(bool, isThere);
        const QString name = QString(QTest::currentDataTag()).section(',', 0, 0);
        std::string all;
        QDirIterator files(m_folder.filePath(name + "/" + target), QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            all += "== " + file.fileName().toStdString() + "\n" + file.readAll().toStdString();
        }
        QVERIFY2((all.find(text.toStdString()) != std::string::npos) == isThere, all.c_str());
    }

private:
    void write(const QString& name, const deploy::Deployment& deployment)
    {
        for (const auto& target : deploy::targets()) {
            const auto made = deploy::exportDeployment(deployment, target, {});
            QVERIFY2(made, made ? "" : (name.toStdString() + ": " + made.error().toString()).c_str());
            writeTexts(textsOf(*made), m_folder.filePath(name + "/" + QString::fromUtf8(target.name.data())));
        }
    }

    static void expectTaken(const QString& program, const QStringList& arguments)
    {
        const auto ran = run(program, arguments, 120'000);
        QByteArray wrong;
        for (const auto& line : (ran.out + "\n" + ran.err).split('\n'))
            if (!line.contains("SUCCESS") && !line.trimmed().isEmpty() && !line.startsWith("Found") &&
                !line.startsWith(" - "))
                wrong += line + "\n";
        QVERIFY2(ran.code == 0, wrong.constData());
    }

    /// Returns the flags in ARGS="…" of the environment file `name`. If `program` is given, `name` is a Compose file,
    /// and the result is the command of the first service that runs it.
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
            const bool isIt = image != nullptr &&
                image->scalar.starts_with(program == "prometheus" ? "prom/prometheus:" : "prom/alertmanager:");
            QStringList out;
            for (const yaml::Node& argument : deploy::itemsOf(service.value.find("command")))
                out << QString::fromStdString(argument.scalar);
            if (isIt)
                return out;
        }
        return {};
    }

    QTemporaryDir m_folder;
};

HALAB_TEST(ExportProgramsTest, "export_programs")
#include "export_programs_test.moc"
