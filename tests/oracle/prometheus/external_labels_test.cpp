// Compares real Prometheus and ours under --enable-feature=expand-external-labels: the expanded labels, and the log
// messages about empty variables.

#include "oracle/prometheus_pair.h"
#include "support/registry.h"

using namespace halab::test;

class ExternalLabelsOracleTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void expandsVariablesLikeUpstream()
    {
        if (!PrometheusPair::isInstalled())
            QSKIP("needs a real prometheus and our halab");
        qputenv("HALAB_TEST_REPLICA", "prom-a");
        qputenv("HALAB_TEST_EMPTY", "");
        PrometheusPair pair;
        const auto startError = pair.start("global:\n"
                                           "  external_labels:\n"
                                           "    a: ${HALAB_TEST_REPLICA}\n"
                                           "    b: x$HALAB_TEST_REPLICA-y\n"
                                           "    c: $$5 and 5$\n"
                                           "    d: z${HALAB_TEST_EMPTY}$HALAB_TEST_MISSING\n"
                                           "    e: ${}${HALAB_TEST_REPLICA\n"
                                           "    f: $1 $* ${?}.\n",
            {"--enable-feature=expand-external-labels", "--log.level=debug"});
        QVERIFY2(startError.isEmpty(), startError.constData());
        pair.get("/api/v1/status/config");
        QCOMPARE(pair.different(), 0);
        QCOMPARE(expansionLogLines(pair.ours->log()), expansionLogLines(pair.real->log()));
        QVERIFY(!expansionLogLines(pair.real->log()).isEmpty());
    }

private:
    /// Returns the log lines about label expansion, without timestamps and callers.
    static QByteArray expansionLogLines(const QByteArray& log)
    {
        QByteArray out;
        for (const auto& line : log.split('\n'))
            if (line.contains("Empty environment variable") || line.contains("External label replaced"))
                out += line.mid(line.indexOf("level=")) + "\n";
        return out;
    }
};

HALAB_TEST(ExternalLabelsOracleTest, "external_labels")
#include "external_labels_test.moc"
