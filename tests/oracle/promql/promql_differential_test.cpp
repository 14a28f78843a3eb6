// Random data by remote write into a real Prometheus and into ours, then random expressions over it: the answers must
// be equal as strings. HALAB_CASES (1,000, in thousands) and HALAB_SEED (1) ask for more, and for others.

#include "oracle/processes.h"
#include "oracle/promql/answers.h"
#include "oracle/promql/expression_generator.h"
#include "oracle/promql/random_data.h"
#include "support/registry.h"

#include <QDateTime>

#include <atomic>
#include <mutex>
#include <span>
#include <thread>

using namespace halab::test;

namespace {

int differential_setting(const char* name, int otherwise)
{
    return qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name) : otherwise;
}

std::string differential_seconds(std::int64_t ms)
{
    std::string text = std::to_string(ms / 1000);
    const auto rest = std::to_string(1000 + ms % 1000);
    return ms % 1000 == 0 ? text : text + "." + rest.substr(1);
}

/// When to ask: mostly within the data, at samples' own moments too; sometimes far away.
std::int64_t differential_moment(ExpressionGenerator& random, const RandomData& data)
{
    const int kind = random.below(100);
    if (kind < 3)
        return random.below(2) == 0 ? 0 : 4'102'444'800'000;
    if (kind < 40) {
        const auto& series = data.series[static_cast<std::size_t>(random.below(static_cast<int>(data.series.size())))];
        return series.samples[static_cast<std::size_t>(random.below(static_cast<int>(series.samples.size())))].first;
    }
    const auto span = static_cast<int>(data.end - data.start) + 1'200'000;
    const std::int64_t moment = data.start - 600'000 + random.below(span);
    return kind < 70 ? moment / 15'000 * 15'000 : moment;
}

} // namespace

struct DifferentialCase {
    Question question;
    ExpressionPtr tree; ///< missing where the text was broken
};

namespace {

DifferentialCase differential_case(unsigned seed, const RandomData& data)
{
    ExpressionGenerator random(seed, data.start, data.end);
    auto made = random.make();
    DifferentialCase out{{made.text, random.chance(45), {}, {}, {}, {}}, made.tree};
    const std::int64_t moment = differential_moment(random, data);
    if (!out.question.isRange) {
        out.question.time = differential_seconds(moment);
        return out;
    }
    static constexpr int steps[] = {1'000, 15'000, 15'000, 30'000, 60'000, 300'000, 7'001, 1, 3'600'000};
    const int step = steps[random.below(9)];
    const int points = random.chance(2) ? 11'000 + random.below(3) : random.chance(10) ? 0 : random.below(25);
    out.question.start = differential_seconds(moment);
    out.question.end = differential_seconds(random.chance(1)
            ? moment - 1
            : moment + static_cast<std::int64_t>(step) * std::min(points, step > 1000 ? 25 : 12'000) + random.below(2));
    out.question.step = random.chance(1) ? "0" : differential_seconds(step);
    return out;
}

} // namespace

class PromqlDifferentialTest : public QObject {
    Q_OBJECT

    const unsigned m_seed = static_cast<unsigned>(differential_setting("HALAB_SEED", 1));
    QTemporaryDir m_folder;
    int m_ourPort = 0, m_realPort = 0;
    std::unique_ptr<Program> m_ours, m_real;
    RandomData m_data;
    std::mutex m_mutex;
    std::atomic<int> m_next = 0, m_randomOrder = 0, m_randomSum = 0, m_errors = 0, m_empty = 0;
    struct Failure {
        int index;
        DifferentialCase found;
        Answer real, ours;
    };
    std::vector<Failure> m_failures;

    static Answer ask(HttpConnection& at, const Question& question)
    {
        return at.postForm(question.path(), question.form());
    }

    struct Both {
        HttpConnection real, ours;
        Answer realAnswer, ourAnswer;
    };

    static Verdict compare(Both& both, const Question& question)
    {
        both.realAnswer = ask(both.real, question);
        both.ourAnswer = ask(both.ours, question);
        return compareAnswers(both.realAnswer, both.ourAnswer, [&] { return ask(both.real, question); });
    }

    bool write(int port)
    {
        HttpConnection connection(port);
        for (std::size_t at = 0; at < m_data.series.size(); at += 50) {
            const auto part =
                std::span(m_data.series).subspan(at, std::min<std::size_t>(50, m_data.series.size() - at));
            const auto answer =
                connection.ask("POST", "/api/v1/write", remoteWriteHeaders, snappyCompressed(writeRequest(part)));
            if (answer.status != 204) {
                qWarning("write: %d %s", answer.status, answer.body.c_str());
                return false;
            }
        }
        return true;
    }

    /// 3.5 answers NaN where the lower bound lies in the first bucket, which 3.8 has mended; ours never had it. 2.53
    /// stumbles over aggregations in subqueries without a step.
    static bool isFaultOfTheOriginal(const DifferentialCase& one, const Answer& real)
    {
        return (qEnvironmentVariable("HALAB_LIKE") == "3.5" &&
                   one.question.expression.find("histogram_fraction") != std::string::npos) ||
            real.body.find("runtime error: index out of range") != std::string::npos;
    }

    void work(unsigned seed, int end)
    {
        Both both{HttpConnection(m_realPort), HttpConnection(m_ourPort), {}, {}};
        while (true) {
            const int index = m_next++;
            if (index >= end)
                return;
            const auto one = differential_case(seed * 1'000'003U + static_cast<unsigned>(index), m_data);
            const auto verdict = compare(both, one.question);
            m_randomOrder += verdict == Verdict::RandomOrder;
            m_randomSum += verdict == Verdict::RandomSum;
            m_errors += both.realAnswer.status != 200;
            m_empty += both.realAnswer.body.find("\"result\":[]") != std::string::npos;
            if (verdict != Verdict::Different || isFaultOfTheOriginal(one, both.realAnswer))
                continue;
            const std::lock_guard lock(m_mutex);
            m_failures.push_back({index, one, both.realAnswer, both.ourAnswer});
        }
    }

    /// The smallest form that still differs, within a bound of questions.
    DifferentialCase shrunk(DifferentialCase one, Both& both) const
    {
        int questions = 0;
        for (bool smaller = one.tree != nullptr; smaller && questions < 400;) {
            smaller = false;
            for (const auto& form : smallerForms(one.tree)) {
                auto next = one;
                next.tree = form;
                next.question.expression = form->text();
                if (++questions >= 400 || compare(both, next.question) != Verdict::Different)
                    continue;
                one = next;
                smaller = true;
                break;
            }
        }
        compare(both, one.question);
        return one;
    }

    /// An answer from a little before where it leaves the other.
    static std::string clipped(const Answer& answer, const Answer& other)
    {
        const auto at =
            std::mismatch(answer.body.begin(), answer.body.end(), other.body.begin(), other.body.end()).first;
        const auto from = std::max<std::ptrdiff_t>(0, at - answer.body.begin() - 160);
        return std::to_string(answer.status) + (from > 0 ? " …" : " ") +
            answer.body.substr(static_cast<std::size_t>(from), 400);
    }

    void report(unsigned seed)
    {
        std::sort(
            m_failures.begin(), m_failures.end(), [](const Failure& a, const Failure& b) { return a.index < b.index; });
        Both both{HttpConnection(m_realPort), HttpConnection(m_ourPort), {}, {}};
        int left = differential_setting("HALAB_REPORTS", 25);
        for (const Failure& failure : m_failures) {
            if (left-- == 0)
                break;
            const auto small = shrunk(failure.found, both);
            std::fprintf(stderr, "DIFFERENT seed %u case %d: %s\n  real: %s\n  ours: %s\n", seed, failure.index,
                failure.found.question.text().c_str(), clipped(failure.real, failure.ours).c_str(),
                clipped(failure.ours, failure.real).c_str());
            if (small.question.expression != failure.found.question.expression)
                std::fprintf(stderr, "  SMALL: %s\n  real: %s\n  ours: %s\n", small.question.text().c_str(),
                    clipped(both.realAnswer, both.ourAnswer).c_str(), clipped(both.ourAnswer, both.realAnswer).c_str());
        }
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus").isEmpty())
            QSKIP("prometheus is not installed");
        m_ourPort = freePort();
        m_realPort = freePort();
        writeFile(m_folder.filePath("empty.yml"), "");
        const auto arguments = [&](int port, const char* data) {
            QStringList out{"--config.file=empty.yml", "--web.listen-address=" + local(port),
                "--web.enable-remote-write-receiver", QString("--storage.tsdb.path=") + data};
            if (qEnvironmentVariableIsSet("HALAB_SAMPLES_MAX"))
                out << "--query.max-samples=" + qEnvironmentVariable("HALAB_SAMPLES_MAX");
            return out;
        };
        m_ours = std::make_unique<Program>(
            ourProgram(), QStringList{"prometheus"} + arguments(m_ourPort, "ours"), m_folder.path());
        m_real = std::make_unique<Program>(findInstalledProgram("prometheus"), arguments(m_realPort, "real"), m_folder.path());
        QVERIFY2(m_ours->isReady(m_ourPort), m_ours->why());
        QVERIFY2(m_real->isReady(m_realPort), m_real->why());
    }

    void answersAreEqual_data()
    {
        m_data = randomData(m_seed, QDateTime::currentMSecsSinceEpoch() / 60'000 * 60'000 - 60'000);
        QVERIFY(write(m_realPort));
        QVERIFY(write(m_ourPort));
        QTest::addColumn<int>("end");
        const int cases = differential_setting("HALAB_CASES", 1000);
        for (int end = std::min(cases, 1000); end <= cases; end = std::max(end + 1, std::min(cases, end + 1000)))
            QTest::addRow("seed %u, to %d", m_seed, end) << end;
    }

    void answersAreEqual()
    {
        QFETCH(int, end);
        m_failures.clear();
        m_randomOrder = m_randomSum = m_errors = m_empty = 0;
        const int begin = end - std::min(end, 1000);
        m_next = begin;
        std::vector<std::thread> workers;
        for (int i = 0; i < 4; ++i)
            workers.emplace_back([&] { work(m_seed, end); });
        for (auto& worker : workers)
            worker.join();
        report(m_seed);
        std::fprintf(stderr,
            "seed %u, %d to %d: %zu differ; %d errors, %d empty; the original's order was random in %d, its digits in "
            "%d\n",
            m_seed, begin, end, m_failures.size(), m_errors.load(), m_empty.load(), m_randomOrder.load(),
            m_randomSum.load());
        QVERIFY2(m_ours->isRunning(), m_ours->why());
        QCOMPARE(m_failures.size(), std::size_t(0));
    }
};

HALAB_TEST(PromqlDifferentialTest, "promql_differential")
#include "promql_differential_test.moc"
