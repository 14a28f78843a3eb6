#include "tsdb/exemplars.h"

#include "support/registry.h"
#include "tsdb/heads.h"

#include <QRandomGenerator>

#include <deque>
#include <random>

using namespace halab;
using namespace halab::test;
using model::Labels;
using tsdb::ExemplarOutcome;

Q_DECLARE_METATYPE(halab::tsdb::ExemplarOutcome)

/// One circular buffer for all series: what it takes, what it gives back, what it forgets.
class ExemplarsTest : public QObject {
    Q_OBJECT
    using enum model::Matcher::Type;

    static tsdb::Exemplar exemplar(const char* trace, std::int64_t t, double v, bool hasTimestamp = true)
    {
        return {{{"trace_id", trace}}, t, v, hasTimestamp};
    }
    static QString text(const std::vector<tsdb::SeriesExemplars>& found)
    {
        QStringList parts;
        for (const auto& [series, exemplars] : found) {
            QStringList each;
            for (const auto& one : exemplars)
                each << QString("%1@%2").arg(QString::fromStdString(std::string(one.labels.get("trace_id")))).arg(one.t);
            parts << QString::fromStdString(series.toMetricString()) + '[' + each.join(' ') + ']';
        }
        return parts.join(' ');
    }
    static std::vector<std::vector<model::Matcher>> everything() { return {{matcher(NotEqual, "__name__", "")}}; }

private Q_SLOTS:
    void rules_data()
    {
        QTest::addColumn<QString>("trace");
        QTest::addColumn<qint64>("t");
        QTest::addColumn<double>("v");
        QTest::addColumn<bool>("hasTimestamp");
        QTest::addColumn<ExemplarOutcome>("outcome");
        using enum ExemplarOutcome;
        // The series' newest is trace a, value 1, at 10.
        QTest::newRow("newer") << "b" << qint64{11} << 1.0 << true << Accepted;
        QTest::newRow("the same once more") << "a" << qint64{10} << 1.0 << true << Ignored;
        QTest::newRow("another at the same time") << "b" << qint64{10} << 1.0 << true << OutOfOrder;
        QTest::newRow("older") << "b" << qint64{9} << 1.0 << true << OutOfOrder;
        QTest::newRow("the same, newer") << "a" << qint64{11} << 1.0 << true << Accepted;
        QTest::newRow("the same, but for the value") << "a" << qint64{11} << 2.0 << true << Accepted;
        // 128 runes, not bytes, of names and values together; trace_id are eight.
        QTest::newRow("long labels") << QString(120, 'x') << qint64{11} << 1.0 << true << Accepted;
        QTest::newRow("runes count, not bytes") << QString(120, QChar(0xe4)) << qint64{11} << 1.0 << true << Accepted;
        QTest::newRow("labels too long") << QString(121, 'x') << qint64{11} << 1.0 << true << LabelsTooLong;
    }
    void rules()
    {
        QFETCH(QString, trace);
        QFETCH(qint64, t);
        QFETCH(double, v);
        QFETCH(bool, hasTimestamp);
        tsdb::Exemplars exemplars;
        exemplars.setMax(10);
        const Labels series{{"__name__", "x"}};
        QCOMPARE(exemplars.add(series, exemplar("a", 10, 1)), ExemplarOutcome::Accepted);
        const auto asked = exemplar(trace.toUtf8().constData(), t, v, hasTimestamp);
        QTEST(exemplars.check(series, asked), "outcome");
        QTEST(exemplars.add(series, asked), "outcome");
    }

    void withoutATimestampTheScrapesTimeDoesNotMakeItAnother()
    {
        // A counter that did not move shows the same exemplar with every scrape.
        tsdb::Exemplars exemplars;
        exemplars.setMax(10);
        const Labels series{{"__name__", "x"}};
        QCOMPARE(exemplars.add(series, exemplar("a", 10, 1, false)), ExemplarOutcome::Accepted);
        QCOMPARE(exemplars.add(series, exemplar("a", 20, 1, false)), ExemplarOutcome::Ignored);
        QCOMPARE(exemplars.add(series, exemplar("a", 30, 1, true)), ExemplarOutcome::Accepted);
    }

    void offUntilItHasRoom()
    {
        tsdb::Head head;
        const auto ref = put(head, {{"__name__", "x"}}, 1, 1).ref;
        auto appender = head.appender();
        QCOMPARE(appender.appendExemplar(ref, exemplar("a", 1, 1)), ExemplarOutcome::Ignored);
        head.exemplars().setMax(10);
        QCOMPARE(appender.appendExemplar(77, exemplar("a", 1, 1)), ExemplarOutcome::UnknownSeries);
        QCOMPARE(appender.appendExemplar(ref, exemplar("a", 1, 1)), ExemplarOutcome::Accepted);
        QCOMPARE(head.exemplars().size(), std::size_t{0}); // not before the commit
        QVERIFY(appender.commit());
        QCOMPARE(text(head.exemplars().select(everything(), 0, 10)), QString("x[a@1]"));
        appender.appendExemplar(ref, exemplar("b", 2, 1));
        appender.rollback();
        QVERIFY(appender.commit());
        QCOMPARE(head.exemplars().size(), std::size_t{1});
    }

    void selection_data()
    {
        QTest::addColumn<qint64>("start");
        QTest::addColumn<qint64>("end");
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("answer");
        // In order of labels, not of arrival.
        QTest::newRow("all") << qint64{0} << qint64{100} << ".+" << "a[3@3 5@5] z[1@1 2@2 4@4]";
        QTest::newRow("closed on both sides") << qint64{2} << qint64{4} << ".+" << "a[3@3] z[2@2 4@4]";
        QTest::newRow("one series") << qint64{0} << qint64{100} << "z" << "z[1@1 2@2 4@4]";
        QTest::newRow("no time") << qint64{6} << qint64{100} << ".+" << "";
        QTest::newRow("no series") << qint64{0} << qint64{100} << "b" << "";
    }
    void selection()
    {
        QFETCH(qint64, start);
        QFETCH(qint64, end);
        QFETCH(QString, pattern);
        tsdb::Exemplars exemplars;
        exemplars.setMax(10);
        const Labels z{{"__name__", "z"}};
        const Labels a{{"__name__", "a"}};
        for (const auto& [series, t] : {std::pair{z, 1}, {z, 2}, {a, 3}, {z, 4}, {a, 5}})
            exemplars.add(series, exemplar(std::to_string(t).c_str(), t, t));
        QTEST(text(exemplars.select({{matcher(Regex, "__name__", pattern.toUtf8().constData())}}, start, end)), "answer");
    }

    void theNewestPushOutTheOldest()
    {
        tsdb::Exemplars exemplars;
        exemplars.setMax(3);
        const Labels a{{"__name__", "a"}};
        const Labels b{{"__name__", "b"}};
        exemplars.add(a, exemplar("1", 1, 1));
        exemplars.add(b, exemplar("2", 2, 1));
        exemplars.add(b, exemplar("3", 3, 1));
        exemplars.add(b, exemplar("4", 4, 1));
        QCOMPARE(text(exemplars.select(everything(), 0, 10)), QString("b[2@2 3@3 4@4]"));
        QCOMPARE(exemplars.series(), std::size_t{1});
        exemplars.add(a, exemplar("1", 1, 1)); // forgotten, hence not out of order
        QCOMPARE(text(exemplars.select(everything(), 0, 10)), QString("a[1@1] b[3@3 4@4]"));
        QCOMPARE(exemplars.oldest(), qint64{3});
        exemplars.setMax(2);
        QCOMPARE(text(exemplars.select(everything(), 0, 10)), QString("a[1@1] b[4@4]"));
        exemplars.setMax(4);
        exemplars.add(b, exemplar("5", 5, 1));
        QCOMPARE(exemplars.size(), std::size_t{3});
        exemplars.setMax(0);
        QCOMPARE(exemplars.size(), std::size_t{0});
    }

    void againstAList()
    {
        const auto seed = QRandomGenerator::global()->generate();
        std::mt19937 random(seed);
        tsdb::Exemplars exemplars;
        std::size_t max = 20;
        exemplars.setMax(max);
        std::deque<std::pair<std::string, std::int64_t>> model; // (series, time), oldest first
        std::map<std::string, std::int64_t> newest;
        for (std::int64_t t = 1; t < 3000; ++t) {
            const auto name = "s" + std::to_string(random() % 7);
            exemplars.add({{"__name__", name}}, exemplar("t", t, static_cast<double>(t)));
            model.emplace_back(name, t);
            if (model.size() > max)
                model.pop_front();
            if (random() % 50 == 0) {
                const auto mint = t - static_cast<std::int64_t>(random() % 30);
                exemplars.truncate(mint);
                // A place that is free is written again only when its turn comes.
                for (auto& [series, time] : model)
                    if (time < mint)
                        time = 0;
            }
            if (random() % 200 == 0) {
                std::erase_if(model, [](const auto& item) { return item.second == 0; });
                max = 1 + random() % 40;
                exemplars.setMax(max == exemplars.max() ? ++max : max);
            }
            while (model.size() > max)
                model.pop_front();
            std::map<std::string, std::vector<std::int64_t>> expected;
            for (const auto& [series, time] : model)
                if (time != 0)
                    expected[series].push_back(time);
            const auto found = exemplars.select(everything(), 0, forever);
            QCOMPARE(found.size(), expected.size());
            std::size_t i = 0;
            for (const auto& [series, times] : expected) {
                QCOMPARE(std::string(found[i].series.get("__name__")), series);
                QVERIFY2(std::ranges::equal(found[i].exemplars, times, {}, &tsdb::Exemplar::t),
                    qPrintable(QString("seed %1, t %2: %3").arg(seed).arg(t).arg(text(found))));
                ++i;
            }
        }
    }
};

HALAB_TEST(ExemplarsTest, "exemplars")
#include "exemplars_test.moc"
