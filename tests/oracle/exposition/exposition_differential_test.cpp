// Random bodies of both exposition formats, scraped by a real Prometheus and by ours: what they keep and what they say
// must be the same. HALAB_BODIES (150) and HALAB_SEED (1) ask for more, and for others; HALAB_BODY names a file to
// serve alone, in both formats, or a folder of such files: other people's conformance sets. HALAB_LIKE=2.53 or 3.5
// compares with that Prometheus, whose pages may also have names in quotes.

#include "oracle/exposition/body_server.h"
#include "oracle/processes.h"
#include "support/http_connection.h"
#include "support/real_time.h"

#include <QDateTime>
#include <QDirIterator>
#include <QRegularExpression>

#include <map>

using namespace halab::test;

namespace {

int exposition_setting(const char* name, int otherwise)
{
    return qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name) : otherwise;
}

/// The ways to scrape that change what is kept.
constexpr const char* exposition_jobs[] = {"", "", "", "honor_labels: true", "honor_timestamps: false",
    "sample_limit: 3", "label_limit: 4", "label_value_length_limit: 8", "label_name_length_limit: 8",
    ("metric_relabel_configs: [{source_labels: [a], regex: 'a.*', action: drop}, {source_labels: [b], target_label: "
     "__name__, regex: '(.+)'}]")};

std::string exposition_text(const QJsonValue& value)
{
    return QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact).toStdString();
}

} // namespace

class ExpositionDifferentialTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    BodyServer m_server;
    std::vector<ExpositionBody> m_bodies;
    std::size_t m_jobs = std::size(exposition_jobs);
    std::unique_ptr<Program> m_ours, m_real;
    int m_ourPort = 0, m_realPort = 0;
    std::int64_t m_begun = 0;
    int m_differences = 0;

    /// Facts of one program about each target, sorted.
    using Facts = std::map<int, std::multiset<std::string>>;

    static QJsonValue data(int port, const std::string& target)
    {
        HttpConnection connection(port);
        return QJsonDocument::fromJson(QByteArray::fromStdString(connection.get(target).body))["data"];
    }

    /// A moment of a scrape is not comparable; one that a body named is.
    std::string moment(double seconds) const
    {
        const auto ms = static_cast<std::int64_t>(std::llround(seconds * 1000));
        return ms >= m_begun ? "scraped" : std::to_string(ms);
    }

    /// The original quotes a bad number from the body's buffer, which another scrape has by then: anything may stand
    /// there.
    static std::string error(QString text)
    {
        static const QRegularExpression quoted(
            "Parse(Float|Int): parsing \".*\": ", QRegularExpression::DotMatchesEverythingOption);
        return text.replace(quoted, "Parse: ").toStdString();
    }

    static int number(const QJsonValue& labels)
    {
        // honor_labels lets a body say whose it is.
        return labels["target"].toString().toInt();
    }

    void addSamples(Facts& facts, int port) const
    {
        for (const QJsonValue series : data(port,
                 "/api/v1/query?query=" +
                     percentEncoded("{target!=\"\",__name__!=\"scrape_duration_seconds\"}"))["result"]
                                           .toArray())
            facts[number(series["metric"])].insert(
                "now " + exposition_text(series["metric"]) + " " + series["value"][1].toString().toStdString());
        for (const QJsonValue series : data(port,
                 "/api/v1/query?query=" +
                     percentEncoded("{target!=\"\",__name__!=\"scrape_duration_seconds\"}[1h]"))["result"]
                                           .toArray()) {
            std::string line, last;
            for (const QJsonValue point : series["values"].toArray()) {
                const auto text = moment(point[0].toDouble()) + "=" + point[1].toString().toStdString();
                if (text != last)
                    line += " " + text;
                last = text;
            }
            facts[number(series["metric"])].insert("past " + exposition_text(series["metric"]) + line);
        }
    }

    Facts facts(int port) const
    {
        Facts out;
        addSamples(out, port);
        for (const QJsonValue target : data(port, "/api/v1/targets?state=active")["activeTargets"].toArray())
            out[number(target["labels"])].insert(
                "target " + target["health"].toString().toStdString() + " " + error(target["lastError"].toString()));
        for (const QJsonValue series :
            data(port, "/api/v1/series?match[]=" + percentEncoded("{target!=\"\"}")).toArray())
            out[number(series)].insert("series " + exposition_text(series));
        for (const QJsonValue entry : data(port, "/api/v1/targets/metadata").toArray()) {
            auto object = entry.toObject();
            object.remove("target");
            out[number(entry["target"])].insert("metadata " + exposition_text(object));
        }
        const auto exemplars = data(port,
            "/api/v1/query_exemplars?query=" + percentEncoded("{target!=\"\"}") +
                "&start=1&end=" + std::to_string(m_begun / 1000 + 86'400));
        for (const QJsonValue series : exemplars.toArray())
            for (const QJsonValue one : series["exemplars"].toArray()) {
                auto& known = out[number(series["seriesLabels"])];
                const auto value = one["value"].toString().toStdString();
                const auto line = "exemplar " + exposition_text(series["seriesLabels"]) +
                    exposition_text(one["labels"]) + value + " " + moment(one["timestamp"].toDouble());
                // NaN is never the same again: each scrape keeps one more.
                if (value != "NaN" || !known.contains(line))
                    known.insert(line);
            }
        return out;
    }

    /// A named body is about the format alone: the first job takes it, without options.
    void take(const QString& path)
    {
        QStringList files;
        for (QDirIterator it(path, QDir::Files, QDirIterator::Subdirectories); it.hasNext();)
            files << it.next();
        files.sort();
        m_jobs = 1;
        m_bodies.clear();
        for (const auto& name : QFileInfo(path).isDir() ? files : QStringList{path}) {
            QFile file(name);
            QVERIFY2(file.open(QIODevice::ReadOnly), qPrintable(name));
            m_bodies.push_back({"text/plain", file.readAll().toStdString()});
            m_bodies.push_back({"application/openmetrics-text", m_bodies.back().text});
        }
    }

    QByteArray configuration(const QByteArray& who) const
    {
        // It is also the timeout, and one scrape that misses it is a difference.
        const int interval = std::max<int>(3, static_cast<int>(m_bodies.size()) / 150);
        QByteArray out = "global: {scrape_interval: " + QByteArray::number(interval) +
            "s, scrape_timeout: " + QByteArray::number(interval) + "s}\nscrape_configs:\n";
        for (std::size_t job = 0; job < m_jobs; ++job) {
            const char* options = exposition_jobs[job];
            out += "- job_name: j" + QByteArray::number(job) + "\n  params: {who: [" + who + "]}\n";
            if (*options != '\0')
                out += QByteArray("  ") + options + "\n";
            out += "  static_configs:\n";
            for (auto n = job; n < m_bodies.size(); n += m_jobs)
                out += "  - {targets: ['" + local(m_server.port()).toUtf8() + "'], labels: {target: '" +
                    QByteArray::number(n) + "', __metrics_path__: /" + QByteArray::number(n) + "}}\n";
        }
        return out;
    }

    /// A scrape is stored when the next one of its target begins.
    bool scraped(int times)
    {
        return eventually(
            [&] { return m_server.leastAsked("real") > times && m_server.leastAsked("ours") > times; }, 200'000);
    }

    /// Until 3.0, series of a page that failed count as repeated in the next one. One that is too long therefore fails
    /// every other time where repeated series are not counted (2.52), and what is there now says how often it was asked.
    bool dependsOnTheMoment(std::size_t n) const
    {
        return comparedPrometheus() == "2.53" && std::string_view(exposition_jobs[n % m_jobs]).starts_with("sample_limit");
    }

    void compare(const char* phase)
    {
        const Facts real = facts(m_realPort), ours = facts(m_ourPort);
        QVERIFY(!real.empty());
        for (std::size_t n = 0; n < m_bodies.size(); ++n) {
            const auto at = [&](const Facts& all) {
                const auto found = all.find(static_cast<int>(n));
                auto known = found == all.end() ? std::multiset<std::string>() : found->second;
                if (dependsOnTheMoment(n))
                    std::erase_if(known, [](const std::string& fact) { return !fact.starts_with("series "); });
                return known;
            };
            const auto theirs = at(real), mine = at(ours);
            if (theirs == mine)
                continue;
            if (++m_differences > exposition_setting("HALAB_REPORTS", 25))
                continue;
            std::fprintf(stderr, "DIFFERENT %s, body %zu (%s; %s)\n%s\n----\n", phase, n,
                m_bodies[n].contentType.c_str(), exposition_jobs[n % m_jobs],
                m_bodies[n].text.c_str());
            for (const auto& line : theirs)
                if (!mine.contains(line))
                    std::fprintf(stderr, "  real: %s\n", line.c_str());
            for (const auto& line : mine)
                if (!theirs.contains(line))
                    std::fprintf(stderr, "  ours: %s\n", line.c_str());
        }
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus").isEmpty())
            QSKIP("prometheus is not installed");
        const auto seed = static_cast<unsigned>(exposition_setting("HALAB_SEED", 1));
        m_begun = QDateTime::currentMSecsSinceEpoch();
        BodyGenerator random(seed, m_begun, comparedPrometheus() != "2.42");
        for (int left = exposition_setting("HALAB_BODIES", 150); left > 0; --left)
            m_bodies.push_back(random.make());
        if (qEnvironmentVariableIsSet("HALAB_BODY"))
            take(qEnvironmentVariable("HALAB_BODY"));
        m_server.serve(m_bodies);
        m_ourPort = freePort();
        m_realPort = freePort();
        const auto arguments = [&](const char* who, int port) {
            writeFile(m_folder.filePath(QString(who) + ".yml"), configuration(who));
            return QStringList{QString("--config.file=%1.yml").arg(who), "--web.listen-address=" + local(port),
                QString("--storage.tsdb.path=%1").arg(who), "--enable-feature=exemplar-storage,extra-scrape-metrics"};
        };
        m_ours = std::make_unique<Program>(
            ourProgram(), QStringList{"prometheus"} + arguments("ours", m_ourPort), m_folder.path());
        m_real = std::make_unique<Program>(findInstalledProgram("prometheus"), arguments("real", m_realPort), m_folder.path());
        QVERIFY2(m_ours->isReady(m_ourPort), m_ours->why());
        QVERIFY2(m_real->isReady(m_realPort), m_real->why());
    }

    void scrapesAreEqual()
    {
        const auto seed = static_cast<unsigned>(exposition_setting("HALAB_SEED", 1));
        constexpr int settled = 3; // a page that fails and has `up` hides that of its second scrape, in 2.53
        QVERIFY2(scraped(settled), "not everything was scraped");
        compare("first bodies");
        const auto first = m_bodies;
        BodyGenerator random(seed + 1'000'000, m_begun, comparedPrometheus() != "2.42");
        for (auto& body : m_bodies)
            body = random.next(body);
        m_server.serve(m_bodies);
        QVERIFY2(scraped(3), "not everything was scraped again");
        compare("second bodies");
        std::fprintf(stderr, "seed %u: %zu bodies twice, %d differ\n", seed, m_bodies.size(), m_differences);
        QVERIFY2(m_ours->isRunning(), m_ours->why());
        QCOMPARE(m_differences, 0);
    }
};

HALAB_REAL_TIME_TEST(ExpositionDifferentialTest, "exposition_differential")
#include "exposition_differential_test.moc"
