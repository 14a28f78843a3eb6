// Tests the kubectl commands that labs show under "In production" against a real control plane, with the labs' own
// manifests. It has no kubelet and no network plugin, so probes do not run and nothing enforces a NetworkPolicy.

#include "oracle/labs/production_commands.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QDir>

class ProductionKubernetesTest : public QObject {
    Q_OBJECT

    using Verifier = void (ProductionKubernetesTest::*)(const QString& command);

    /// The function that runs and verifies each step's command, keyed by "lab-id/step-id".
    const QMap<QString, Verifier> m_verifiers{
        {"drained-together/first", &ProductionKubernetesTest::verifyDrainPutsPodsOnOneNode},
        {"drained-together/apart", &ProductionKubernetesTest::verifySeparatesPods},
        {"drained-together/budget", &ProductionKubernetesTest::verifyBudgetProtectsLastPod},
        {"killed-by-a-probe/why", &ProductionKubernetesTest::verifyShowsLivenessProbe},
        {"killed-by-a-probe/repair", &ProductionKubernetesTest::verifyWaitsForNewProbes},
        {"tcp-is-not-enough/repair", &ProductionKubernetesTest::verifyAllowsUdp},
    };

    static constexpr int controlPlaneTimeout = 5 * halab::test::hangLimit;

    const QString m_sourceDir = qEnvironmentVariable("HALAB_SOURCE_DIR");
    QTemporaryDir m_folder;
    /// A shell in the network namespace of the control plane, which ends with the shell's input.
    QProcess m_shell;

    /// Runs `script` in the folder with the manifests. It ends at the first command that fails.
    halab::test::Ran execute(const QString& script)
    {
        const auto read = [this](const char* name) {
            QFile file(m_folder.filePath(name));
            return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed() : QByteArray();
        };
        halab::test::writeFile(m_folder.filePath("script"), script.toUtf8());
        m_shell.write("timeout 120 bash -e script </dev/null >out 2>err; echo $?\n");
        while (!m_shell.canReadLine()) {
            if (!m_shell.waitForReadyRead(controlPlaneTimeout))
                return {.out = {}, .err = m_shell.readAllStandardError()};
        }
        return {.code = m_shell.readLine().trimmed().toInt(), .out = read("out"), .err = read("err")};
    }
    /// Runs `script` and returns true if it succeeds. Otherwise logs its error output.
    bool succeeds(const QString& script)
    {
        const auto result = execute(script);
        if (result.code != 0)
            qWarning("exit code %d: %s", result.code, result.err.constData());
        return result.code == 0;
    }

    /// Returns the path of a manifest of the current row's lab.
    QString manifestPath(const QString& name) const
    {
        return m_sourceDir + "/labs/" + QString(QTest::currentDataTag()).section('/', 0, 0) + "/" + name + ".yaml";
    }
    bool apply(const QString& manifest) { return succeeds("kubectl apply -f '" + manifestPath(manifest) + "'"); }
    bool deploy(const QString& manifest)
    {
        return apply(manifest) && succeeds("kubectl rollout status statefulset/prometheus");
    }
    /// Writes the student's repair of a manifest to the file that the command applies.
    bool repair(const QString& manifest)
    {
        return succeeds("cp '" + manifestPath(manifest + "-solved") + "' " + manifest + ".yaml");
    }
    /// Returns one field of each pod, separated by spaces.
    QByteArray podFields(const QString& jsonPath)
    {
        return execute("kubectl get pods -o 'jsonpath={.items[*]" + jsonPath + "}'").out;
    }

    void verifyDrainPutsPodsOnOneNode(const QString& command)
    {
        QVERIFY(succeeds("kubectl cordon worker-2") && deploy("statefulset") && succeeds("kubectl uncordon worker-2"));
        // An upgrade takes long enough for the evicted pods to be scheduled again before the node is uncordoned.
        const QString upgrade =
            "scheduled() { command kubectl get pods -o 'jsonpath={.items[*].spec.nodeName}' | wc -w; }\n"
            "kubectl() { while [[ $1 = uncordon && $(scheduled) != 2 ]]; do :; done; command kubectl \"$@\"; }\n";
        QVERIFY(succeeds(upgrade + QString(command).replace("worker-a", "worker-1")));
        QCOMPARE(podFields(".spec.nodeName"), "worker-2 worker-2");
        QVERIFY(!execute("kubectl get nodes").out.contains("SchedulingDisabled"));
    }

    void verifySeparatesPods(const QString& command)
    {
        QVERIFY(succeeds("kubectl cordon worker-2") && deploy("statefulset") && succeeds("kubectl uncordon worker-2"));
        QVERIFY(repair("statefulset"));
        const auto result = execute(command);
        QVERIFY2(result.code == 0, result.err.constData());
        QVERIFY2(result.out.contains("worker-1") && result.out.contains("worker-2"), result.out.constData());
        QCOMPARE(podFields(".spec.nodeName"), "worker-1 worker-2");
    }

    void verifyBudgetProtectsLastPod(const QString& command)
    {
        QVERIFY(deploy("statefulset-solved") && apply("budget") && repair("budget"));
        QVERIFY(succeeds(command));
        QVERIFY(succeeds("kubectl wait pdb/prometheus --for='jsonpath={.status.disruptionsAllowed}=1' --timeout=100s"));
        const auto evict = [this](const QString& pod) {
            const QJsonObject eviction{
                {"apiVersion", "policy/v1"}, {"kind", "Eviction"}, {"metadata", QJsonObject{{"name", pod}}}};
            return execute("kubectl create --raw /api/v1/namespaces/default/pods/" + pod + "/eviction -f - <<<'" +
                QJsonDocument(eviction).toJson() + "'");
        };
        QVERIFY(succeeds("kubectl cordon worker-1 worker-2")); // so that the first pod does not come back
        QCOMPARE(evict("prometheus-0").code, 0);
        const auto refused = evict("prometheus-1");
        QVERIFY2(refused.err.contains("disruption budget"), (refused.out + refused.err).constData());
    }

    void verifyShowsLivenessProbe(const QString& command)
    {
        QVERIFY(deploy("statefulset"));
        const auto output = execute(command).out;
        QVERIFY2(output.simplified().contains("Liveness: http-get http://:9090/-/ready"), output.constData());
    }

    void verifyWaitsForNewProbes(const QString& command)
    {
        QVERIFY(deploy("statefulset") && repair("statefulset"));
        QVERIFY(succeeds(command));
        QCOMPARE(podFields(".spec.containers[0].livenessProbe.httpGet.path"), "/-/healthy /-/healthy");
        QCOMPARE(podFields(".status.phase"), "Running Running");
    }

    void verifyAllowsUdp(const QString& command)
    {
        QVERIFY(apply("policy") && repair("policy"));
        const auto output = execute(command).out;
        QCOMPARE(output.count("To Port: 9094/TCP"), 1);
        QCOMPARE(output.count("To Port: 9094/UDP"), 1);
    }

private Q_SLOTS:
    void initTestCase()
    {
        const auto programs = halab::test::upstreamReleasesDir() + "/kubernetes/bin";
        if (!QFile::exists(programs + "/kube-apiserver"))
            QSKIP("no Kubernetes control plane");
        if (halab::test::run("unshare", {"--map-root-user", "--net", "true"}).code != 0)
            QSKIP("needs user namespaces");
        m_shell.setWorkingDirectory(m_folder.path());
        m_shell.start("env", {"NODES=2", m_sourceDir + "/tests/support/control_plane.sh", programs, "bash"});
        QVERIFY(succeeds("true"));
    }

    void cleanupTestCase()
    {
        m_shell.closeWriteChannel();
        m_shell.waitForFinished(controlPlaneTimeout);
    }

    void cleanup()
    {
        QVERIFY(succeeds("kubectl delete statefulsets,pdb,networkpolicies --all --cascade=foreground\n"
                         "kubectl uncordon worker-1 worker-2\n"
                         "rm -f ./*.yaml"));
    }

    void eachCommandDoesWhatItsStepSays_data()
    {
        QTest::addColumn<QString>("command");
        const auto commands = halab::test::loadProductionCommands();
        for (const auto& step : commands.keys()) {
            if (halab::test::runsOnControlPlane(step, commands[step]))
                QTest::newRow(qPrintable(step)) << commands[step];
        }
    }

    void eachCommandDoesWhatItsStepSays()
    {
        QFETCH(const QString, command);
        const auto verifier = m_verifiers.value(QTest::currentDataTag());
        QVERIFY2(verifier, qPrintable("no verifier for: " + command));
        (this->*verifier)(command);
    }
};

HALAB_TEST(ProductionKubernetesTest, "production_kubernetes")

#include "production_kubernetes_test.moc"
