#include "tsdb/head.h"

#include "support/registry.h"
#include "tsdb/heads.h"

#include <QRandomGenerator>

#include <bit>
#include <map>
#include <random>

using namespace halab;
using namespace halab::test;
using tsdb::AppendOutcome;

namespace {

/// The same head in a few lines: a list of samples for each series.
class Model {
public:
    AppendOutcome append(const std::string& name, std::int64_t t, double v)
    {
        if (m_maxTime == longAgo) {
            if (t < m_from)
                return AppendOutcome::OutOfBounds;
            m_maxTime = t;
            m_bound = std::max<std::int64_t>(m_from, t - hour);
        }
        if (t < m_bound)
            return AppendOutcome::OutOfBounds;
        if (!m_series.contains(name)) {
            m_series[name];
            m_order.push_back(name);
        }
        if (const auto& samples = m_series[name]; !samples.empty()) {
            if (t < samples.back().t)
                return AppendOutcome::OutOfOrder;
            if (t == samples.back().t && std::bit_cast<std::uint64_t>(v) != std::bit_cast<std::uint64_t>(samples.back().v))
                return AppendOutcome::DuplicateTimestamp;
        }
        m_pending.emplace_back(name, model::Sample{t, v});
        return AppendOutcome::Accepted;
    }
    void begin() { m_bound = m_maxTime == longAgo ? m_from : std::max<std::int64_t>(m_from, m_maxTime - hour); }
    void commit()
    {
        for (const auto& [name, sample] : m_pending) {
            auto& samples = m_series[name];
            if (!samples.empty() && sample.t <= samples.back().t)
                continue;
            samples.push_back(sample);
            m_maxTime = std::max(m_maxTime, sample.t);
        }
        m_pending.clear();
    }
    void rollback() { m_pending.clear(); }
    void remove(std::int64_t mint, std::int64_t maxt)
    {
        for (const auto& [name, samples] : m_series)
            for (const auto& sample : samples)
                if (mint <= sample.t && sample.t <= maxt)
                    m_deleted[name][sample.t] = true;
    }
    /// As truncate does; `isAlive` says which series the head still has.
    template <class IsAlive>
    void truncate(std::int64_t mint, IsAlive isAlive)
    {
        m_from = std::max(m_from, mint);
        std::erase_if(m_order, [&](const std::string& name) {
            if (isAlive(name))
                return false;
            m_mustBeOld = m_mustBeOld && (m_series[name].empty() || m_series[name].back().t < m_from);
            m_series.erase(name);
            m_deleted.erase(name);
            return true;
        });
    }
    bool onlyOldSeriesWent() const { return m_mustBeOld; }
    /// Every series with something in the window, and that.
    QString text(std::int64_t mint, std::int64_t maxt) const
    {
        QStringList parts;
        for (const auto& name : m_order) {
            std::vector<model::Sample> there;
            const auto deleted = m_deleted.find(name);
            for (const auto& sample : m_series.at(name))
                if (sample.t >= std::max(mint, m_from) && sample.t <= maxt
                    && (deleted == m_deleted.end() || !deleted->second.contains(sample.t)))
                    there.push_back(sample);
            if (!there.empty())
                parts << QString::fromStdString(name) + '[' + test::text(there) + ']';
        }
        return parts.join(' ');
    }

private:
    std::map<std::string, std::vector<model::Sample>> m_series;
    std::map<std::string, std::map<std::int64_t, bool>> m_deleted;
    std::vector<std::string> m_order;
    std::vector<std::pair<std::string, model::Sample>> m_pending;
    std::int64_t m_maxTime = longAgo;
    std::int64_t m_from = longAgo;
    std::int64_t m_bound = longAgo;
    bool m_mustBeOld = true;
};

} // namespace

/// A head and a simple model do the same at random; their answers are equal all the time.
class HeadRandomTest : public QObject {
    Q_OBJECT

    static QString withSamples(const tsdb::Selection& selection)
    {
        QStringList parts;
        for (std::size_t i = 0; i < selection.size(); ++i)
            if (const auto samples = samplesOf(selection, i); !samples.empty())
                parts << QString::fromStdString(std::string(selection.labels(i).get("__name__"))) + '[' + text(samples) + ']';
        return parts.join(' ');
    }

    static void live(std::uint32_t seed, std::int64_t step)
    {
        std::mt19937 random(seed);
        const auto upTo = [&random](std::uint64_t n) { return static_cast<std::int64_t>(random() % n); };
        tsdb::Head head;
        Model model;
        std::int64_t now = upTo(1000 * hour);
        for (int round = 0; round < 250; ++round) {
            now += upTo(static_cast<std::uint64_t>(2 * step));
            auto appender = head.appender();
            model.begin();
            for (auto count = upTo(12); count > 0; --count) {
                const auto name = "s" + std::to_string(upTo(8) + round / 100);
                const auto t = upTo(6) == 0 ? now - upTo(2 * hour) : now + upTo(3);
                const double v = upTo(9) == 0 ? model::staleNaN() : static_cast<double>(upTo(4));
                QCOMPARE(appender.append(0, {{"__name__", name}}, t, v).outcome, model.append(name, t, v));
            }
            if (upTo(10) == 0) {
                appender.rollback();
                model.rollback();
            } else {
                QVERIFY(appender.commit());
                model.commit();
            }
            const auto mint = now - upTo(3 * hour);
            const auto maxt = mint + upTo(3 * hour);
            QCOMPARE(withSamples(head.select({}, mint, maxt)), model.text(mint, maxt));
            if (upTo(40) == 0) {
                const auto from = now - upTo(hour);
                const auto to = from + upTo(hour);
                QVERIFY(head.deleteSamples({}, from, to));
                model.remove(from, to);
            }
            if (upTo(100) == 0)
                head.cleanTombstones();
            if (upTo(60) == 0) {
                const auto oldest = now - hour - upTo(3 * hour);
                head.truncate(oldest);
                const auto names = head.labelValues("__name__");
                model.truncate(oldest, [&](const std::string& name) { return std::ranges::binary_search(names, name); });
                QVERIFY(model.onlyOldSeriesWent());
            }
            QCOMPARE(withSamples(head.select({}, longAgo, forever)), model.text(longAgo, forever));
        }
    }

private Q_SLOTS:
    void likeTheModel_data()
    {
        QTest::addColumn<qint64>("step");
        QTest::newRow("every second") << qint64{1000};
        QTest::newRow("every minute") << minute;
        QTest::newRow("every ten minutes") << 10 * minute;
    }
    void likeTheModel()
    {
        QFETCH(qint64, step);
        for (int i = 0; i < 3; ++i) {
            const auto seed = QRandomGenerator::global()->generate();
            live(seed, step);
            if (QTest::currentTestFailed())
                QFAIL(qPrintable(QString("seed %1").arg(seed)));
        }
    }
};

HALAB_TEST(HeadRandomTest, "head_random")
#include "head_random_test.moc"
