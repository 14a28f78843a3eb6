// Tests an export as its own design: opening it, editing it as the window does, and exporting it again.

#include "base/unzip.h"
#include "convert/cluster.h"
#include "export_update/temporary_export.h"
#include "support/design_texts.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using enum app::ConflictChoice;

class OpenedExportTest : public QObject {
    Q_OBJECT

    std::unique_ptr<test::TemporaryExport> m_export;
    lab::ClusterDesign m_design; ///< As the window has it.
    std::map<std::string, std::string> m_savedFiles;

    void exportCompany(const QString& target)
    {
        auto design = test::makeCompanyDesign();
        for (const char* edit : {"machine mon1.example.org;zone=east", "machine mon2.example.org;zone=west"})
            QVERIFY(applyDesignEdit(design, test::parseFormEdit(edit)));
        VERIFY_RESULT(m_export->write(test::inputOf(design), target.toStdString()));
    }

    void open()
    {
        m_savedFiles = convert::makeClusterFiles(m_export->readDeployment().value(), "export").value().files;
        m_design = lab::designOf(convert::loadLabFromFiles(m_savedFiles).value());
    }

    Result<app::SavedExport> save(app::ConflictChoice onConflict = Undecided)
    {
        const auto input =
            app::makeProjectInput(m_export->path(), m_savedFiles, convert::makeDesignDeployment(m_design, "/lab"));
        HALAB_TRY(input);
        auto saved = m_export->write(*input, {}, onConflict);
        if (saved)
            m_savedFiles = lab::generateDesignFiles(m_design, lab::TimingPreset(lab::Exercise()));
        return saved;
    }

    void edit(const char* text) { VERIFY_RESULT(applyDesignEdit(m_design, test::parseFormEdit(text))); }

    std::string listChangedFiles(const test::TemporaryExport::Files& before) const
    {
        auto after = m_export->readAll();
        for (const auto& [path, text] : before)
            if (!after.try_emplace(path).second && after[path] == text)
                after.erase(path);
        return joined(after, " ", [](const auto& file) { return file.first; });
    }

    /// The archive has two exports that release 1.7.0 wrote, with a secret URL for the notifications.
    void unpackRelease(const QString& target) const
    {
        QFile archive(
            qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/deployments/export_update/release_1_7/exports.zip");
        QVERIFY(archive.open(QIODevice::ReadOnly));
        const auto unzipped = unzip(archive.readAll().toStdString());
        const std::string prefix = target.toStdString() + '/';
        for (const auto& [path, bytes] : unzipped.value().files)
            if (path.starts_with(prefix))
                m_export->put(path.substr(prefix.size()), bytes);
    }

    static void addTargetRows()
    {
        QTest::addColumn<QString>("target");
        for (const exports::ExportTarget& target : exports::exportTargets())
            QTest::newRow(std::string(target.name).c_str()) << QString::fromUtf8(target.name);
    }

private Q_SLOTS:
    void init() { m_export = std::make_unique<test::TemporaryExport>(); }

    static void changesNoByte_data() { addTargetRows(); }
    void changesNoByte()
    {
        QFETCH(const QString, target);
        exportCompany(target);
        const auto before = m_export->readAll();
        VERIFY_RESULT(m_export->writeItself());
        QCOMPARE(listChangedFiles(before), "");
        open();
        VERIFY_RESULT(save());
        QCOMPARE(listChangedFiles(before), "");
    }

    static void formsEditTheFilesInPlace_data() { addTargetRows(); }
    void formsEditTheFilesInPlace()
    {
        QFETCH(const QString, target);
        exportCompany(target);
        m_export->replace("api1.example.org", "mine.example.org");
        m_export->replace("alert: PrometheusRulesFail", "alert: RulesFail");
        open();
        m_export->replace("web1.example.org", "later.example.org");
        const auto unedited = m_export->readConfigurations();
        const lab::ClusterDesign opened = m_design;
        edit("rule ShopDown;for=7m");
        edit("rule RulesFail;for=9m");
        edit("receiver team;channel=#drawn");
        edit("targets +;name=db;addresses=db.example.org:9187");
        VERIFY_RESULT(save());
        for (const char* text :
            {"mine.example.org", "later.example.org", "for: 7m", "for: 9m", "#drawn", "db.example.org"})
            QVERIFY2(m_export->deploys(text), text);
        m_design = opened;
        VERIFY_RESULT(save());
        for (const auto& [path, text] : m_export->readConfigurations())
            QCOMPARE(text, unedited.at(path));
    }

    void addsARuleToTheOwnersFile()
    {
        exportCompany("compose");
        const std::string addedRules = m_export->readConfigurations().at("conf/ha.yml");
        open();
        edit("rule +;name=ApiDown;expression=up == 0");
        VERIFY_RESULT(save());
        QVERIFY(m_export->deploys("ApiDown"));
        QCOMPARE(m_export->readConfigurations().at("conf/ha.yml"), addedRules);
    }

    static void anotherTargetHasTheMachinesAndTheEdits_data() { addTargetRows(); }
    void anotherTargetHasTheMachinesAndTheEdits()
    {
        QFETCH(const QString, target);
        exportCompany(target);
        m_export->replace("api1.example.org", "mine.example.org");
        m_export->replace("[10m]", "[11m]");
        VERIFY_RESULT(m_export->writeItself(target == "compose-two-machines" ? "debian" : "compose-two-machines"));
        QVERIFY(m_export->deploys("mine.example.org") && m_export->deploys("[11m]"));
        QVERIFY(!m_export->lastResult.alertVerdicts.hasLosses());
        const auto deployment = m_export->readDeployment();
        const deploy::DeployedServer* server = deployment->server("prometheus-2");
        QVERIFY(server && server->placement.machine == "mon2.example.org" && server->placement.zone == "west");
        QVERIFY(std::ranges::any_of(m_export->readCommitted(),
            [](const auto& file) { return file.first.starts_with("mon2") && file.second.contains("10.0.0.12"); }));
        QCOMPARE(deployment->serversOfKind(deploy::ServerKind::Prometheus).size(), 2U);
    }

    void showsAndRepairsTheOwnersMistake()
    {
        exportCompany("compose");
        const auto sound = m_export->readConfigurations();
        std::string text = sound.at("conf/prometheus.yml");
        const auto second = text.find("alertmanager-2:9093", text.find("alerting:"));
        m_export->put("conf/prometheus.yml", text.replace(second, 14, "alertmanager-1"));
        const auto mistaken = m_export->readConfigurations();
        QVERIFY(m_export->writeItself() && m_export->readConfigurations() == mistaken);
        QVERIFY(
            std::ranges::contains(m_export->lastResult.findings, lint::Severity::Error, &lint::CheckFinding::severity));
        open();
        VERIFY_RESULT(applyDesignEdit(m_design,
            lab::makeLinkEdit(lab::DesignEdit::link,
                {.from = "prometheus-1", .to = "alertmanager-2", .layer = lab::LinkLayer::Alert})));
        VERIFY_RESULT(save());
        QVERIFY(!std::ranges::contains(
            m_export->lastResult.findings, lint::Severity::Error, &lint::CheckFinding::severity));
    }

    void typedSecretReachesNoCommittedFile()
    {
        exportCompany("compose");
        open();
        test::typeIntoFiles(
            m_design, "  scheme: https\n=>  scheme: https\n  basic_auth: {username: me, password: Xk29fjq8Lw}\n");
        VERIFY_RESULT(save());
        QVERIFY(m_export->deploys("password_file") && m_export->deploys("secrets/prometheus"));
        for (const auto& [path, text] : m_export->readCommitted())
            QVERIFY2(!text.contains("Xk29fjq8Lw"), path.c_str());
    }

    void newUrlReplacesTheEarlierOne()
    {
        const app::ExportInput input{*convert::readLabFiles(convert::buildCluster({}).files), "design"};
        const std::string plain = "http://pager.example.org:5001/", secret = plain + "Wv83madeUpKq51zT";
        exports::ExportOptions options;
        options.notificationUrl = plain;
        VERIFY_RESULT(m_export->write(input, {}, Undecided, options));
        VERIFY_RESULT(m_export->writeItself("kubernetes"));
        QVERIFY(m_export->deploys(plain));
        for (const std::string& url : {secret, secret + "2"}) {
            options.notificationUrl = url;
            options.keepsSampleJobs = false;
            VERIFY_RESULT(m_export->writeItself({}, Undecided, options));
            QVERIFY(!m_export->deploys(plain) && m_export->deploys("url_file") && !m_export->deploys("app:8080"));
            QCOMPARE(m_export->readAll()["secrets/alertmanager/notification-url"], url);
        }
    }

    static void migratesRelease17_data()
    {
        QTest::addColumn<QString>("target");
        QTest::newRow("compose") << "compose";
        QTest::newRow("debian") << "debian";
    }
    void migratesRelease17()
    {
        QFETCH(const QString, target);
        unpackRelease(target);
        m_export->replace("10.0.1.1:9100", "mine.example.org:9100");
        std::string rules = m_export->readAll().at(".halab-design/conf/rules.yml");
        replaceAll(rules, "for: 1m", "for: 7m");
        m_export->put(".halab-design/conf/rules.yml", rules);
        const auto before = m_export->readAll();
        open();
        const std::string shown = joined(m_savedFiles, "", [](const auto& file) { return file.second; });
        QVERIFY(shown.contains("mine.example.org") && shown.contains("for: 7m") && m_export->readAll() == before);
        VERIFY_RESULT(save());
        QVERIFY(m_export->deploys("mine.example.org") && m_export->deploys("for: 7m") &&
            m_export->deploys("notification-url"));
        auto after = m_export->readAll();
        for (const auto& [path, text] : before)
            if (path == ".halab-base" || path.starts_with(".halab-design/"))
                QVERIFY2(!after.contains(path) && after[".halab-backup/1/" + path] == text, path.c_str());
        VERIFY_RESULT(m_export->writeItself("compose-two-machines"));
        QVERIFY(m_export->readAll()["mon-b.env"].contains("west"));
    }
};

HALAB_TEST(OpenedExportTest, "opened_export")
#include "opened_export_test.moc"
