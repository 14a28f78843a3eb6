// Tests what becomes of the owner's files when a design outside the folder is exported again.

#include "convert/cluster.h"
#include "export_update/temporary_export.h"
#include "support/design_texts.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using enum app::ConflictChoice;

class MergedExportTest : public QObject {
    Q_OBJECT

    std::unique_ptr<test::TemporaryExport> m_export;
    lab::ClusterDesign m_design;

    Result<app::SavedExport> save(app::ConflictChoice onConflict = Undecided, const std::string& target = {})
    {
        return m_export->write(test::inputOf(m_design), target, onConflict);
    }

    /// Returns the message of a refusal that has changed nothing, and otherwise an empty string.
    std::string refuse(app::ConflictChoice onConflict = Undecided)
    {
        const auto before = m_export->readAll();
        const auto saved = save(onConflict);
        return !saved && m_export->readAll() == before ? saved.error().message : std::string();
    }

    void editDesign(const char* edit) { QVERIFY(applyDesignEdit(m_design, test::parseFormEdit(edit))); }

private Q_SLOTS:
    void init()
    {
        m_export = std::make_unique<test::TemporaryExport>();
        m_design = test::makeCompanyDesign();
        VERIFY_RESULT(save());
    }

    void conflictWritesNothingUntilASideIsChosen()
    {
        for (const auto choice : {Edits, Generated}) {
            init();
            m_export->replace("#alerts", "#mine");
            m_export->replace("api1.example.org", "mine.example.org");
            editDesign("receiver team;channel=#drawn");
            editDesign("rule ShopDown;for=7m");
            const std::string message = refuse();
            for (const char* text : {"conf/alertmanager.yml:", ": team\n", "#mine", "#drawn"})
                QVERIFY2(message.contains(text), message.c_str());
            const auto saved = save(choice);
            QVERIFY(saved && saved->edits.overruled.empty() == (choice == Edits));
            QVERIFY(m_export->deploys(choice == Edits ? "#mine" : "#drawn"));
            QVERIFY(m_export->deploys("mine.example.org") && m_export->deploys("for: 7m"));
            QVERIFY(choice == Edits || m_export->readAll()[".halab-backup/1/conf/alertmanager.yml"].contains("#mine"));
            VERIFY_RESULT(save());
        }
    }

    void writesNothingThatDoesNotLoad()
    {
        m_export->replace("on-call", "pager");
        test::typeIntoFiles(m_design, "  routes:\n=>  routes:\n  - {receiver: on-call, matchers: [team=db]}\n");
        for (const auto choice : {Undecided, Edits, Generated})
            QVERIFY2(refuse(choice).contains("on-call"), refuse(choice).c_str());
    }

    void renamedFileGetsTheChangeOnRequest()
    {
        QVERIFY(QFile::rename(m_export->pathOf("conf/rules.yml"), m_export->pathOf("conf/alerts.yml")));
        m_export->replace("rules.yml", "alerts.yml");
        VERIFY_RESULT(save());
        editDesign("rule ShopDown;for=7m");
        QVERIFY(refuse().contains("renamed it to conf/alerts.yml"));
        VERIFY_RESULT(save(Generated));
        QVERIFY(m_export->readAll()["conf/alerts.yml"].contains("for: 7m") &&
            !QFile::exists(m_export->pathOf("conf/rules.yml")));
    }

    void neededFileDoesNotStayDeleted()
    {
        for (const char* file : {"compose.yaml", "conf/rules.yml", "conf/alertmanager.yml"}) {
            const auto before = m_export->readAll();
            QVERIFY(QFile::remove(m_export->pathOf(file)));
            QVERIFY2(refuse().contains(file), file);
            QVERIFY(save(Generated) && m_export->readAll() == before);
        }
    }

    void neverWritesThroughALink()
    {
        const QString link = m_export->pathOf("conf/rules.yml"), shared = m_export->pathOf("../shared.yml");
        QVERIFY(QFile::rename(link, shared) && QFile::link(shared, link));
        QVERIFY(save() && QFileInfo(link).isSymLink());
        const qint64 size = QFileInfo(shared).size();
        editDesign("rule ShopDown;for=777m");
        QVERIFY(refuse().contains("link"));
        QVERIFY(save(Generated) && m_export->deploys("for: ") && !QFileInfo(link).isSymLink());
        QCOMPARE(QFileInfo(shared).size(), size);
    }

    void splittingAnEditedFileIsAConflict()
    {
        m_export->replace("#alerts", "#mine");
        replaceAll(test::mainConfigOf(m_design, "alertmanager-2"), "#alerts", "#second");
        test::typeIntoFiles(m_design, "no such text=>");
        QVERIFY(refuse().contains("conf/alertmanager.yml: you have edited"));
    }

    void anotherDesignIsAConflict()
    {
        const auto before = m_export->readAll();
        const auto other = test::inputOf(m_design, "other");
        test::typeIntoFiles(m_design, "ShopDown=>StoreDown");
        QVERIFY(!m_export->write(test::inputOf(m_design, "other")) && m_export->readAll() == before);
        VERIFY_RESULT(m_export->write(test::inputOf(m_design, "other"), {}, Generated));
        QCOMPARE(m_export->readAll()[".halab-backup/1/conf/rules.yml"], before.at("conf/rules.yml"));
        VERIFY_RESULT(m_export->write(other));
    }

    void newMachineGetsTheEdits()
    {
        VERIFY_RESULT(save(Undecided, "debian"));
        QVERIFY(!QFile::exists(m_export->pathOf("compose.yaml")));
        m_export->replace("#alerts", "#mine");
        editDesign("machine +;name=mon3.example.org;address=10.0.0.13");
        QVERIFY(applyDesignEdit(m_design, {.verb = lab::DesignEdit::addNode, .name = "alertmanager"}));
        VERIFY_RESULT(save());
        QVERIFY(m_export->readAll()["mon3.example.org/etc/prometheus/alertmanager.yml"].contains("#mine"));
    }

    void cloneKeepsItsSecretUrlAndItsTitle()
    {
        m_export = std::make_unique<test::TemporaryExport>();
        const auto input = app::ExportInput{*convert::readLabFiles(convert::buildCluster({}).files), "design"};
        exports::ExportOptions options;
        options.notificationUrl = "https://pager.example.org/hook/Wv83madeUpKq51zT";
        VERIFY_RESULT(m_export->write(input, {}, Undecided, options));
        const auto before = m_export->readConfigurations();
        VERIFY_RESULT(m_export->write(input));
        QVERIFY(!std::ranges::contains(
            m_export->lastResult.missingValues, exports::MissingValue::Kind::SecretFile, &exports::MissingValue::kind));
        m_export->put("README.md", "# Our monitoring\n\n" + m_export->readAll()["README.md"]);
        m_export->turnIntoClone();
        VERIFY_RESULT(m_export->write(input));
        QVERIFY(m_export->readConfigurations() == before && !m_export->readAll()["test.sh"].contains('\r'));
        QVERIFY(std::ranges::contains(
            m_export->lastResult.missingValues, "secrets/alertmanager/notification-url", &exports::MissingValue::name));
        const std::string readme = m_export->readAll()["README.md"];
        QVERIFY(readme.starts_with("# Our monitoring") &&
            readme.contains("Create `secrets/alertmanager/notification-url`"));
    }

    static void doubtfulValueStandsOnlyInItsLine_data()
    {
        QTest::addColumn<QString>("change");
        QTest::newRow("label") << "severity: critical=>severity: critical\n      board: SECRET";
        QTest::newRow("target label") << "  static_configs:\n  - targets:\n    - api1=>  static_configs:\n  - labels: "
                                         "{board: SECRET}\n    targets:\n    - api1";
    }
    void doubtfulValueStandsOnlyInItsLine()
    {
        QFETCH(QString, change);
        const std::string secret = "u8Fd3Kq7Zm2Xw9Tb4Rn6Vc1Y";
        test::typeIntoFiles(m_design, change.replace("SECRET", secret.c_str()));
        VERIFY_RESULT(save());
        QVERIFY(!m_export->lastResult.suspectedSecrets.empty());
        for (const auto& [file, text] : m_export->readCommitted())
            QVERIFY2(!text.contains(secret) ||
                    std::ranges::contains(m_export->lastResult.suspectedSecrets, file, &exports::ExportedLine::file),
                file.c_str());
    }

    void reportNamesWhyAnAlertWaits()
    {
        editDesign("probe +;name=site;prober=localhost:9115;addresses=https://example.org/");
        editDesign("rule +;name=LoadHigh;expression=node_load1 > 9;severity=critical");
        VERIFY_RESULT(save(Undecided, "kubernetes"));
        const auto reasonOf = [&](const char* alert) {
            return std::ranges::find(m_export->lastResult.alertVerdicts.alerts, alert, &exports::AlertVerdict::alert)
                ->reason;
        };
        const std::string key = "secrets/alertmanager/on-call-key";
        QVERIFY2(reasonOf("LoadHigh").contains(key), reasonOf("LoadHigh").c_str());
        m_export->put(key, "filled in");
        VERIFY_RESULT(save());
        QCOMPARE(reasonOf("LoadHigh"), "");
    }

    void readmeNamesWhatAProbeAndZonesNeed()
    {
        for (const char* edit : {"probe +;name=site;prober=box.example.org:9115;addresses=https://example.org/",
                 "machine mon1.example.org;zone=east", "machine mon2.example.org;zone=west"})
            editDesign(edit);
        VERIFY_RESULT(save(Undecided, "kubernetes"));
        const std::string readme = m_export->readAll()["README.md"];
        QVERIFY(readme.contains("`box.example.org:9115`") && readme.contains("topology.kubernetes.io/zone"));
    }

    void documentsDescribeTheMergedFiles()
    {
        m_export->replace("alert: ShopDown", "alert: StoreDown");
        VERIFY_RESULT(save());
        const std::string routes = m_export->readAll()["tests/routes.txt"];
        QVERIFY(routes.contains("StoreDown") && !routes.contains("ShopDown"));
    }
};

HALAB_TEST(MergedExportTest, "merged_export")
#include "merged_export_test.moc"
