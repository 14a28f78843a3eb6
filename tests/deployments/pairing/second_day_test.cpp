// Tests that a pair is recognised after its patch is applied, and that `halab check` finds later mistakes in it.

#include "common/deployment_files.h"
#include "convert/selection.h"
#include "deploy/pair_discovery.h"
#include "lint/linter.h"
#include "lint/rule_table.h"
#include "pairing/pair_inputs.h"
#include "support/registry.h"

#include <QDir>
#include <QScopeGuard>
#include <QTemporaryDir>

#include <algorithm>

using namespace halab;
using namespace halab::test;

class SecondDayTest : public QObject {
    Q_OBJECT

    static edit::FileTexts makePairFiles(const std::string& input, bool hasTwoMachines)
    {
        const auto files = readPairInput(input);
        const auto result = pairing::planPair(
            deploy::readDeployment(files), {.machines = hasTwoMachines ? twoMachines : std::vector<std::string>()});
        if (!result.problem.empty())
            qFatal("%s", result.problem.c_str());
        return withChanges(files, result.files);
    }

    static deploy::DeploymentInput readPath(const QString& path)
    {
        return app::readDeploymentFiles(makeMachineHost()->host().disk(), {path.toStdString()}, {}).value();
    }

    static std::multiset<std::string> listRules(const deploy::DeploymentInput& input)
    {
        std::multiset<std::string> out;
        for (const lint::CheckFinding& finding : lint::checkDeployment(input))
            out.insert(finding.rule);
        return out;
    }

    static std::size_t countPrometheus(const deploy::DeploymentInput& input)
    {
        return convert::selectDeployment(input)->deployment.serversOfKind(deploy::ServerKind::Prometheus).size();
    }

    static std::string& fileEndingIn(edit::FileTexts& files, std::string_view ending)
    {
        return std::ranges::find_if(files, [&](const auto& file) { return file.first.ends_with(ending); })->second;
    }

private Q_SLOTS:
    void recognisesPair_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<bool>("hasTwoMachines");
        QTest::addColumn<QString>("path");
        for (const auto& [input, paths] : {std::pair("compose", QStringList{".", "compose.yaml"}),
                 {"debian", {".", "etc/default/prometheus", "etc/default/prometheus-alertmanager"}},
                 {"units", {".", "systemd/prometheus.service", "systemd/alertmanager.service"}}})
            for (const QString& path : paths)
                for (const int machines : {1, 2})
                    QTest::addRow("%s on %d by %s", input, machines, qPrintable(path))
                        << input << (machines == 2) << path;
        QTest::newRow("compose by its second half") << "compose" << true << "compose.machine-2.yaml";
        QTest::newRow("debian by its second half") << "debian" << true << "machine-2/etc/default/prometheus";
        QTest::newRow("units by a second unit") << "units" << false << "systemd/prometheus-2.service";
    }
    void recognisesPair()
    {
        QFETCH(const QString, input);
        QFETCH(const bool, hasTwoMachines);
        QFETCH(const QString, path);
        const QTemporaryDir folder;
        writeTexts(makePairFiles(input.toStdString(), hasTwoMachines), folder.path());
        const auto expected = listRules(readPath(folder.path()));
        for (const auto* rule : {&lint::singleReplica, &lint::sameExternalLabels, &lint::targetReachedByOneReplica,
                 &lint::targetsWithSameLabels})
            QVERIFY2(!expected.contains(std::string(rule->id)), rule->id.data());

        const auto restore = qScopeGuard([before = QDir::currentPath()] { QDir::setCurrent(before); });
        const QFileInfo file(folder.filePath(path));
        for (const auto& [current, name] :
            {std::pair(QDir::rootPath(), file.filePath()), {folder.path(), path}, {file.path(), file.fileName()}}) {
            QDir::setCurrent(current);
            const auto read = readPath(name);
            QCOMPARE(countPrometheus(read), 2U);
            QVERIFY2(listRules(read) == expected, qPrintable(name));
            const auto again = pairing::planPair(read, {});
            QVERIFY2(again.problem.empty() && again.files.empty(), printPair(again).c_str());
        }
    }

    void leavesNeighbourOfPairAlone_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("path");
        QTest::newRow("compose") << "compose"
                                 << "test-compose.yaml";
        QTest::newRow("debian") << "debian"
                                << "staging/etc/default/prometheus";
    }
    void leavesNeighbourOfPairAlone()
    {
        QFETCH(const QString, input);
        QFETCH(const QString, path);
        auto files = makePairFiles(input.toStdString(), true);
        for (const auto& [name, text] : readPairInput(input.toStdString()))
            files[(name == "compose.yaml" ? "test-" : "staging/") + name] = text;
        const QTemporaryDir folder;
        writeTexts(files, folder.path());
        const auto machine = makeMachineHost();
        QVERIFY(deploy::collectPairFiles(machine->host().disk(), folder.filePath(path).toStdString()).texts.empty());
        QCOMPARE(countPrometheus(readPath(folder.filePath(path))), 1U);
    }

    void findsAddressThatOneReplicaReaches_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("job"); // or the URL of a webhook
        QTest::addColumn<QString>("setting"); // of the new service, or the unit of a program on the second machine
        QTest::addColumn<bool>("isReported");
        const auto scraping = [](const QString& address, const QString& rules = {}) {
            return "static_configs: [{targets: ['" + address + "']}], relabel_configs: [" + rules + "]";
        };
        const auto via = [](const QString& address) {
            return "{source_labels: [__address__], target_label: instance}, {target_label: __address__, replacement: "
                   "'" +
                address + "'}";
        };
        const QString published = "ports: ['10.0.0.11:9121:9121']";
        QTest::newRow("a new service") << "compose" << scraping("redis:9121") << "" << true;
        QTest::newRow("published without a name") << "compose" << scraping("redis:9121") << published << true;
        QTest::newRow("published at its address") << "compose" << scraping("10.0.0.11:9121") << published << false;
        QTest::newRow("another port of a shared service") << "compose" << scraping("exporter:9101") << "" << true;
        QTest::newRow("a shared service") << "compose" << scraping("exporter:9100") << "" << false;
        QTest::newRow("no service") << "compose" << scraping("elsewhere:9100") << "" << false;
        QTest::newRow("Docker's host") << "compose" << scraping("host.docker.internal:9100") << "" << true;
        QTest::newRow("probed by a service") << "compose" << scraping("a.example", via("redis:9121")) << "" << true;
        QTest::newRow("redirected") << "compose" << scraping("redis:9121", via("10.0.0.11:9121")) << published << false;
        QTest::newRow("dropped") << "compose" << scraping("redis:9121", "{action: drop}") << "" << false;
        QTest::newRow("a bridge") << "compose"
                                  << "http://redis:8060/send"
                                  << "" << true;
        QTest::newRow("a pager") << "compose"
                                 << "https://pager.example.org/"
                                 << "" << false;
        for (const char* input : {"debian", "units"}) {
            const auto add = [&](const char* name) -> QTestData& {
                return QTest::addRow("%s: %s", input, name) << input;
            };
            add("localhost") << scraping("localhost:9121") << "" << true;
            add("itself") << scraping("127.0.0.1:9090") << "" << false;
            add("its Alertmanager") << scraping("localhost:9093") << "" << false;
            add("redirected") << scraping("localhost:9121", via("10.0.0.11:9121")) << "" << false;
            add("on both machines") << scraping("localhost:9121") << "/bin/redis_exporter" << false;
            add("another exporter there") << scraping("localhost:9121") << "/bin/x --web.listen-address=:9100" << true;
            add("a bridge") << "http://127.0.0.1:8060/send"
                            << "" << true;
        }
    }
    void findsAddressThatOneReplicaReaches()
    {
        QFETCH(const QString, input);
        QFETCH(const QString, job);
        QFETCH(const QString, setting);
        auto files = makePairFiles(input.toStdString(), true);
        if (job.startsWith("http"))
            replaceAll(fileEndingIn(files, "/alertmanager.yml"), "\nreceivers:\n",
                "\nreceivers:\n  - {name: later, webhook_configs: [{url: '" + job.toStdString() + "'}]}\n");
        else
            fileEndingIn(files, "/prometheus.yml") += "  - {job_name: later, " + job.toStdString() + "}\n";
        if (input == "compose")
            replaceAll(files.at("compose.yaml"), "\nservices:\n",
                "\nservices:\n  redis: {image: redis_exporter, " + setting.toStdString() + "}\n");
        else if (!setting.isEmpty())
            files["machine-2/etc/systemd/system/x.service"] = "[Service]\nExecStart=" + setting.toStdString() + "\n";
        const auto rules = listRules(deploy::readDeployment(files));
        QVERIFY(!rules.contains("file-refused") && !rules.contains("receiver-address-wrong"));
        QTEST(rules.count(std::string(lint::targetReachedByOneReplica.id)) == 1, "isReported");
    }

    void trustsLocalhostOfHandMadePair()
    {
        auto files = readPairInput("debian");
        for (const auto& [name, text] : readPairInput("debian"))
            files["second/" + name] = text;
        const auto input = deploy::readDeployment(files);
        QCOMPARE(input.deployment.serversOfKind(deploy::ServerKind::Prometheus).size(), 2U);
        QVERIFY(!listRules(input).contains(std::string(lint::targetReachedByOneReplica.id)));
    }
};

HALAB_TEST(SecondDayTest, "second_day")
#include "second_day_test.moc"
