// Tests the way back from an edited design to the user's files.

#include "base/edit/line_diff.h"
#include "base/text.h"
#include "cluster/design/cluster_design.h"
#include "cluster/design/design_links.h"
#include "convert/cluster.h"
#include "convert/deployment_patch.h"
#include "convert/design_deployment.h"
#include "deploy/editing/source_edits.h"
#include "support/registry.h"

#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <random>

using namespace halab;

class DeploymentPatchTest : public QObject {
    Q_OBJECT

    /// Returns a Compose project on the host's network. `command` is that of the second Alertmanager.
    static edit::FileTexts makeProject(const std::string& command)
    {
        const std::string common = "\n    network_mode: host\n    volumes: [./conf:/c]\n    command:";
        return {{"compose.yaml",
                    "services:\n  p:\n    image: prom/prometheus:v3.5.0" + common + " [--config.file=/c/p.yml]\n" +
                        "  q:\n    image: prom/prometheus:v3.5.0" + common +
                        " [--config.file=/c/p.yml, '--web.listen-address=:9091']\n" +
                        "  a:\n    image: prom/alertmanager:v0.28.1" + common + " [--config.file=/c/a.yml]\n" +
                        "  b:\n    image: prom/alertmanager:v0.28.1" + common + command + "\n"},
            {"conf/p.yml",
                "# ours\nalerting:\n  alertmanagers:\n  - static_configs:\n    - targets:\n      - localhost:9093\n"},
            {"conf/a.yml",
                "route: {receiver: r}\nreceivers:\n- name: r\n  webhook_configs:\n  - url: "
                "http://pager.example.org/\n"}};
    }
    /// Applies edits such as "link p b alert" or "configure b server retention=9h", and returns the changed lines of
    /// the patch, followed by its omissions.
    static QString patchAfter(const edit::FileTexts& files, const QStringList& edits)
    {
        const auto input = deploy::readDeployment(files);
        auto design = lab::designOf(
            convert::loadLabFromFiles(convert::makeClusterFiles(input.deployment, "t").value().files).value());
        for (const QString& text : edits) {
            const auto word = [words = text.split(u' ')](int i) { return words.value(i).toStdString(); };
            lab::DesignEdit change{
                .verb = word(0), .name = word(1), .to = word(2), .layer = word(3), .onlyNode = word(4)};
            if (change.verb == lab::DesignEdit::configure) {
                change = {.verb = word(0), .name = word(1), .part = word(2), .onlyNode = word(4)};
                for (const std::string& entry : splitAt(word(3), ','))
                    change.values[splitAt(entry, '=')[0]] = splitAt(entry, '=')[1];
            }
            if (const auto result = lab::applyDesignEdit(design, change); !result)
                return QString::fromStdString(result.error().message);
        }
        const auto patch = convert::makeDeploymentPatch(input, design).value();
        std::vector<std::string> out;
        for (const auto& [name, text] : patch.files)
            for (const std::string& line : splitAt(edit::formatUnifiedDiff(name, files.at(name), text), '\n'))
                if (line.starts_with("+ ") || line.starts_with("- "))
                    out.push_back(line.front() + std::string(trimmed(line.substr(1))));
        out.append_range(patch.omissions);
        return QString::fromStdString(joined(out, "\n"));
    }

private Q_SLOTS:
    void writesTheAddressesOfTheDeployment_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QStringList>("edits");
        QTest::addColumn<QString>("patch");
        const QString flags = "--config.file=/c/a.yml --web.listen-address=:9193 --cluster.listen-address=:9194",
                      block = "\n    - " + QString(flags).replace(" ", "\n    - "),
                      peer = "\n    - --cluster.peer=localhost:9194\n    - --cluster.peer=localhost:9094";
        const QString retention = "configure b server retention=9h b";

        QTest::newRow("no edit") << block << QStringList() << "";
        QTest::newRow("link") << block << QStringList{"link p b alert"} << "+- localhost:9193";
        QTest::newRow("drawn again") << block << QStringList{"unlink p a alert", "link p a alert"}
                                     << "-- targets:\n-- localhost:9093\n+- targets: [\"localhost:9093\"]";
        QTest::newRow("flag in a list") << block << QStringList{retention} << "+- --data.retention=9h";
        QTest::newRow("flag in a text") << " " + flags << QStringList{retention}
                                        << "-command: " + flags + "\n+command: " + flags + " --data.retention=9h";
        QTest::newRow("changed flag") << block + "\n    - '--data.retention=5h'" << QStringList{retention}
                                      << "-- '--data.retention=5h'\n+- '--data.retention=9h'";
        QTest::newRow("removed peer") << block + peer << QStringList{"unlink a b gossip"}
                                      << "-- --cluster.peer=localhost:9194\n-- --cluster.peer=localhost:9094";
        QTest::newRow("gossip") << block << QStringList{"link a b gossip"}
                                << "-command: [--config.file=/c/a.yml]\n+command: [--config.file=/c/a.yml, "
                                   "\"--cluster.peer=localhost:9194\"]\n+- --cluster.peer=localhost:9094";
        QTest::newRow("one replica") << block << QStringList{"link p b alert p"}
                                     << "Several servers share conf/p.yml, but only some of them were changed.";
        QTest::newRow("removed server") << block << QStringList{"remove q"}
                                        << "q was removed. A patch does not remove servers.";
    }
    void writesTheAddressesOfTheDeployment()
    {
        QFETCH(const QString, command);
        QFETCH(const QStringList, edits);
        QFETCH(const QString, patch);
        QCOMPARE(patchAfter(makeProject(command.toStdString()), edits), patch);
    }

    void replicasShareFileWithTheNameOfAnother()
    {
        auto files = makeProject(" [--config.file=/c/am/p.yml, '--web.listen-address=:9193']");
        files["conf/am/p.yml"] = files["conf/a.yml"];
        std::string& compose = files["compose.yaml"];
        const auto alertmanagers = compose.find("  a:\n");
        compose = "services:\n" + compose.substr(compose.find("  b:\n")) + compose.substr(10, alertmanagers - 10);
        QCOMPARE(patchAfter(files, {"link p b alert"}), "+- localhost:9193");
    }

    void patchesFileThatTheLabHadToAdapt_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("ending");
        QTest::newRow("unknown key") << "conf/p.yml"
                                     << "global:\n  scrape_interval: 1m\n  typo: 1\n";
        QTest::newRow("misplaced key") << "conf/p.yml"
                                       << "scrape_configs:\n- job_name: j\n  static_configs:\n  - scheme: https\n";
        QTest::newRow("placeholder") << "conf/a.yml"
                                     << "  - url: <YOUR URL> # ask the team\n";
    }
    void patchesFileThatTheLabHadToAdapt()
    {
        QFETCH(const QString, file);
        QFETCH(const QString, ending);
        auto files = makeProject(" [--config.file=/c/a.yml, '--web.listen-address=:9193']");
        files[file.toStdString()] += ending.toStdString();
        QCOMPARE(patchAfter(files, {"link p b alert", "configure a server group_wait=9s"}), "+- localhost:9193");
    }

    void newRuleGoesIntoTheEmptyRuleFile()
    {
        auto files = makeProject(" [--config.file=/c/a.yml, '--web.listen-address=:9193']");
        files["conf/p.yml"] += "rule_files:\n  - own.yml\n";
        files["conf/own.yml"] = "";
        const QString patch = patchAfter(files, {"configure  rule name=Down,expression=up<1"});
        QVERIFY2(patch.contains("+- alert: Down") && !patch.contains("alerts.yml"), qPrintable(patch));
    }

    void linkToMockHasItsRealAddress()
    {
        auto files = makeProject(" [--config.file=/c/a.yml, '--web.listen-address=:9193']");
        files["conf/p.yml"] +=
            "scrape_configs:\n- job_name: db\n  static_configs:\n  - targets: [db.example.org:9187]\n";
        QCOMPARE(patchAfter(files, {"unlink p db scrape", "link p db scrape"}),
            "-- targets: [db.example.org:9187]\n+- targets: [\"db.example.org:9187\"]");
    }

    void transfersOnlyChangesWithTheSameMeaning_data()
    {
        QTest::addColumn<QString>("original");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("result");
        QTest::newRow("no final line break") << "a: 1\nb: 2"
                                             << "a: 1\nb: 2"
                                             << "a: 3\nb: 2\n"
                                             << "a: 3\nb: 2";
        QTest::newRow("a key was left out") << "x: 0\na: 1\nb: 2\n"
                                            << "a: 1\nb: 2\n"
                                            << "a: 1\nb: 3\n"
                                            << "x: 0\na: 1\nb: 3\n";
        QTest::newRow("another indentation") << "a:\n- b: 1\nc: 2\n"
                                             << "a:\n  - b: 1\nc: 2\n"
                                             << "a:\n  - b: 1\n  - b: 2\nc: 2\n"
                                             << "refused";
    }
    void transfersOnlyChangesWithTheSameMeaning()
    {
        QFETCH(const QString, original);
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QFETCH(const QString, result);
        const auto merged = deploy::transferChanges(original.toStdString(), before.toStdString(), after.toStdString());
        QCOMPARE(QString::fromStdString(merged.value_or("refused")), result);
    }

    void missingLinkOfTheExampleIsOneLine()
    {
        edit::FileTexts files;
        for (const char* name : {"compose.yaml", "conf/prometheus.yml", "conf/alertmanager.yml", "conf/rules.yml"}) {
            QFile file(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/docs/examples/monitoring/" + name);
            QVERIFY(file.open(QIODevice::ReadOnly));
            files[name] = file.readAll().toStdString();
        }
        QCOMPARE(patchAfter(files, {"link prometheus-1 alertmanager-2 alert"}),
            "-- targets: ['alertmanager-1:9093']\n+- targets: ['alertmanager-1:9093', \"alertmanager-2:9093\"]");
    }

    void patchesConfigMap()
    {
        const edit::FileTexts files{{"all.yaml",
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata:\n  p.yml: |\n    global:\n\n      "
            "scrape_interval: 1m\n---\n"
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: p}\nspec:\n  template:\n    spec:\n"
            "      volumes: [{name: c, configMap: {name: c}}]\n      containers:\n      - name: p\n        image: "
            "prom/prometheus:v3.5.0\n"
            "        args: [--config.file=/c/p.yml]\n        volumeMounts: [{name: c, mountPath: /c}]\n"}};
        const auto server = deploy::readDeployment(files).deployment.servers.at(0).name;
        QCOMPARE(patchAfter(files, {QString::fromStdString("configure " + server + " server scrape_interval=15s")}),
            "-scrape_interval: 1m\n+scrape_interval: 15s");
    }

    void gitAppliesRandomDiffs()
    {
        const QTemporaryDir folder;
        std::mt19937 random(unsigned(std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"))));
        std::string diff;
        std::map<std::string, std::string> expected;
        for (int i = 0; i < 50; ++i) {
            std::string before = "x\n", after = before;
            for (auto lines = random() % 40; lines > 0; --lines) {
                const std::string line = std::to_string(random() % 9) + "\n";
                before += random() % 12 == 0 ? "" : line;
                after += random() % 12 == 0 ? "" : line;
            }
            (i % 5 == 0 ? before : after).append(i % 5 < 2 ? "end" : "");
            const std::string name = "file " + std::to_string(i);
            QFile file(folder.filePath(name.c_str()));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(before.c_str()) > 0);
            diff += edit::formatUnifiedDiff(name, before, expected[name] = after);
        }
        QProcess git;
        git.setWorkingDirectory(folder.path());
        git.start("git", {"apply"});
        git.write(diff.c_str());
        git.closeWriteChannel();
        QVERIFY2(git.waitForFinished() && git.exitCode() == 0, git.readAllStandardError().constData());
        for (const auto& [name, text] : expected) {
            QFile file(folder.filePath(name.c_str()));
            QVERIFY2(file.open(QIODevice::ReadOnly) && file.readAll().toStdString() == text, name.c_str());
        }
    }
};

HALAB_TEST(DeploymentPatchTest, "deployment_patch")
#include "deployment_patch_test.moc"
