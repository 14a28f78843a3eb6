// Tests the checks that stand between a platform's steps and the user, and the tables of copied keys.

#include "deploy/fields/tables.h"
#include "pairing/compose/compose_sibling.h"
#include "pairing/rollout/rollout_checks.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::pairing;

class PairRolloutChecksTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void dataFolderIsMountedAndUnused_data()
    {
        QTest::addColumn<QString>("created");
        QTest::addColumn<QString>("mounted");
        QTest::addColumn<QString>("error");
        QTest::newRow("same") << "./data-3"
                              << "data-3"
                              << "";
        QTest::newRow("another folder") << "data-4"
                                        << "data-3"
                                        << "No step would create data-3";
        QTest::newRow("not mounted") << "data-3"
                                     << ""
                                     << "which no new server uses";
        QTest::newRow("inside the first") << "data/-2"
                                          << "data/-2"
                                          << "which first uses";
        QTest::newRow("of another service") << "data-2"
                                            << "data-2"
                                            << "which db uses";
    }
    void dataFolderIsMountedAndUnused()
    {
        QFETCH(QString, created);
        QFETCH(QString, mounted);
        QFETCH(QString, error);
        std::vector<PathUse> uses{{"data", PathUse::Role::Data, "first"}, {"data-2/db", PathUse::Role::Foreign, "db"}};
        if (!mounted.isEmpty())
            uses.push_back({mounted.toStdString(), PathUse::Role::NewData, "second"});
        const auto result =
            checkDataFolders({{.text = {}, .actions = {action::MakeDataFolder{created.toStdString(), "data"}}}}, uses);
        QCOMPARE(result.has_value(), error.isEmpty());
        QVERIFY(result || QString::fromStdString(result.error().message).contains(error));
    }

    void copyHasNoDataAndNoForeignFile_data()
    {
        QTest::addColumn<QString>("copied");
        QTest::addColumn<QString>("excluded");
        QTest::addColumn<bool>("isSafe");
        QTest::newRow("named file") << "/opt/p/p.yml"
                                    << "/opt/p/data" << true;
        QTest::newRow("folder with data") << "/opt/p"
                                          << "/opt/q" << false;
        QTest::newRow("folder without its data") << "/opt/p"
                                                 << "/opt/p/data" << true;
        QTest::newRow("folder with a foreign file") << "/etc/p"
                                                    << "/opt/p/data" << false;
        QTest::newRow("file inside the data") << "/opt/p/data/p.yml"
                                              << "/opt/p/data" << false;
    }
    void copyHasNoDataAndNoForeignFile()
    {
        QFETCH(QString, copied);
        QFETCH(QString, excluded);
        QFETCH(bool, isSafe);
        const MachineSync sync{.runtime = MachineSync::Runtime::Systemd,
            .folder = {},
            .paths = {{SyncedPath::Kind::ServerFile, copied.toStdString()}},
            .excludedPaths = {excluded.toStdString()}};
        const std::vector<PathUse> uses{
            {"/opt/p/data", PathUse::Role::Data, "first"}, {"/etc/p/db.env", PathUse::Role::Foreign, "db"}};
        QCOMPARE(checkCopies(sync, uses).has_value(), isSafe);
    }

    void classifiesEachKeyThatTheReaderKnows()
    {
        const auto paths = deploy::fields::composeService().listFields();
        QVERIFY(paths.size() > 90);
        for (const std::string& path : paths) {
            const auto dot = path.rfind('.');
            QVERIFY2(composeCopyRules().find(dot == std::string::npos ? "" : path.substr(0, dot), path.substr(dot + 1)),
                path.c_str());
        }
    }
};

HALAB_TEST(PairRolloutChecksTest, "rollout_checks")
#include "rollout_checks_test.moc"
