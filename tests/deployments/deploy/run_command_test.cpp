// Tests what `halab run` prints for scripts, deployments and recordings.

#include "export/export_support.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QTemporaryDir>

using namespace halab::test;

class RunCommandTest : public QObject {
    Q_OBJECT

    /// Returns stdout and stderr of a simulated run.
    QByteArray runScript(const QStringList& arguments, const std::string& script) const
    {
        writeTexts({{"script", script}}, m_folder.path());
        const auto ran = run("env",
            QStringList{"XDG_DATA_HOME=" + m_folder.filePath("data"), ourProgram(), "run", "--runtime=simulated",
                "--script", m_folder.filePath("script")} +
                arguments);
        return ran.out + ran.err;
    }

    QTemporaryDir m_folder;

private Q_SLOTS:
    void loadsTemplatesOfRelativeConfigFile_data()
    {
        QTest::addColumn<QString>("input");
        QTest::newRow("deployment") << "in/compose.yaml";
        QTest::newRow("lab") << "lab";
    }
    void loadsTemplatesOfRelativeConfigFile()
    {
        QFETCH(const QString, input);
        for (const char* folder : {"in/conf", "lab"})
            writeTexts({{"am.yml",
                            "templates: ['*.tmpl']\nroute: {receiver: chat, group_wait: 1s}\nreceivers:\n- name: chat\n"
                            "  slack_configs: [{api_url: 'http://chat:8080/', title: '{{ template \"ours\" . }}'}]\n"},
                           {"ours.tmpl", R"({{ define "ours" }}Our own title{{ end }})"}},
                m_folder.filePath(folder));
        writeTexts({{"in/compose.yaml",
                        "services:\n  am:\n    image: prom/alertmanager:v0.28.1\n"
                        "    command: [--config.file=conf/am.yml]\n    volumes: ['./conf:/alertmanager/conf']\n"},
                       {"lab/lab.yaml",
                           "halab: 2\nid: one\ntitle: One\ntopology:\n  nodes:\n    chat: {kind: receiver}\n"
                           "    am:\n      kind: alertmanager\n      args: {config.file: conf/am.yml}\n"
                           "      files: {conf/am.yml: am.yml, conf/ours.tmpl: ours.tmpl}\n"}},
            m_folder.path());
        const auto out = runScript({m_folder.filePath(input)}, "fire A\nwait 20s\n");
        QVERIFY2(out.contains("Our own title"), out.constData());
    }

    void printsRefusedReload()
    {
        const auto out = runScript({"safe-drain"}, "set kubernetes budget.yaml spec.typo 1\nreload kubernetes\n");
        const auto at = out.indexOf("kubernetes: reload refused: ");
        QVERIFY2(at >= 0 && out.indexOf("typo", at) >= 0, out.constData());
    }

    void resumesRecordingWithLargeClockSkew()
    {
        const auto recording = m_folder.filePath("skew.halab");
        runScript({"silence-sync", "--record", recording},
            "skew alertmanager-1 438000h\nskew alertmanager-2 -2600h\nwait 2s\nkill webhook\n");
        const auto out = runScript({recording}, "wait 1s\n");
        QVERIFY2(out.contains("> wait 1s"), out.constData());
    }

    void explainsScoreOfSolvedRecording()
    {
        const auto recording = m_folder.filePath("begun.halab");
        runScript({"silence-sync", "--record", recording}, "wait 1s\n");
        const auto out = run(ourProgram(), {"run", recording, "--solve"}).out;
        QVERIFY2(out.contains("Score 0 of") && out.contains("Solved steps earn no points"), out.constData());
    }
};

HALAB_TEST(RunCommandTest, "run_command")
#include "run_command_test.moc"
