// Tests that real Prometheus and ours expose the same series on /metrics, apart from those that exposedSeries() omits.
// The comparison is repeated after a reload that removes jobs, rules, discovery files and Alertmanagers.

#include "oracle/prometheus_pair.h"
#include "support/real_time.h"

using namespace halab::test;

class OwnSeriesTest : public QObject {
    Q_OBJECT

    PrometheusPair m_pair;
    QTemporaryDir m_files;

    using SeriesSet = std::set<QByteArray>;

    /// Returns the series on /metrics without their values. Omits the Go runtime, connection tracking, build info and
    /// HTTP handler metrics.
    static SeriesSet exposedSeries(int port)
    {
        SeriesSet out;
        for (const auto& line : http(port, "GET", "/metrics").body.split('\n')) {
            const auto name = line.left(line.lastIndexOf(' '));
            const auto hasPrefix = [&](const char* prefix) { return name.startsWith(prefix); };
            if (!hasPrefix("#") && !hasPrefix("go_") && !hasPrefix("net_conntrack_") &&
                !hasPrefix("prometheus_build_info") && !hasPrefix("prometheus_http_"))
                out.insert(name);
        }
        return out;
    }

    /// Waits until the real server and our emulation expose the same series. The series `watched` must be present if
    /// `expectsPresent` is true, and absent otherwise. Fails the test on timeout.
    void verifySameSeries(const QByteArray& watched, bool expectsPresent) const
    {
        SeriesSet real, ours;
        const auto areEqual = [&] {
            real = exposedSeries(m_pair.realPort);
            ours = exposedSeries(m_pair.ourPort);
            return real == ours && real.contains(watched) == expectsPresent;
        };
        if (eventually(areEqual))
            return;
        for (const auto& name : real)
            if (!ours.contains(name))
                qWarning().noquote() << "real only:" << name;
        for (const auto& name : ours)
            if (!real.contains(name))
                qWarning().noquote() << "ours only:" << name;
        QFAIL("the pages differ");
    }

private Q_SLOTS:
    void exposesSameSeriesBeforeAndAfterReload()
    {
        if (!PrometheusPair::isInstalled())
            QSKIP("needs a real prometheus and our halab");
        const QByteArray target = "['" + local(m_pair.realPort).toUtf8() + "']";
        const auto path = [&](const char* name) { return m_files.filePath(name).toUtf8(); };
        writeFile(path("rules.yml"), "groups: [{name: g, rules: [{record: a, expr: vector(1)}]}]\n");
        writeFile(path("list.yml"), "[{targets: " + target + "}]\n");
        writeFile(path("alertmanagers.yml"), "[{targets: ['127.0.0.1:1']}]\n");
        const QByteArray baseConfig = "global: {scrape_interval: 1s, evaluation_interval: 1s}\n"
                                      "scrape_configs:\n"
                                      "- {job_name: kept, static_configs: [{targets: " +
            target + "}]}\n";
        const QByteArray removedConfig = "- {job_name: gone, target_limit: 7, static_configs: [{targets: " + target +
            "}]}\n"
            "- {job_name: listed, file_sd_configs: [{files: ['" +
            path("list.yml") +
            "']}]}\n"
            "- {job_name: silent, http_sd_configs: [{url: 'http://127.0.0.1:1/', refresh_interval: 1s}]}\n"
            "rule_files: ['" +
            path("rules.yml") +
            "']\n"
            "alerting: {alertmanagers: [{file_sd_configs: [{files: ['" +
            path("alertmanagers.yml") + "']}]}]}\n";
        const auto startError = m_pair.start(baseConfig + removedConfig, {"--web.enable-lifecycle"});
        QVERIFY2(startError.isEmpty(), startError.constData());
        const QByteArray watched = "prometheus_target_scrape_pool_sync_total{scrape_job=\"listed\"}";
        verifySameSeries(watched, true);
        m_pair.configure(baseConfig);
        for (const int port : {m_pair.realPort, m_pair.ourPort})
            QCOMPARE(http(port, "POST", "/-/reload").status, 200);
        verifySameSeries(watched, false);
    }
};

HALAB_REAL_TIME_TEST(OwnSeriesTest, "own_series")
#include "own_series_test.moc"
