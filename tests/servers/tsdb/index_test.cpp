#include "tsdb/index/regex_shape.h"

#include "support/registry.h"
#include "tsdb/heads.h"
#include "tsdb/index/flat_index.h"
#include "tsdb/index/postings.h"

#include <QRandomGenerator>

#include <algorithm>
#include <map>
#include <random>
#include <set>

using namespace halab;
using namespace halab::test;
using model::Labels;
using model::Matcher;

/// From matchers to series: what is looked up, what is asked value by value, and that the answer is the same.
class IndexTest : public QObject {
    Q_OBJECT
    using enum model::Matcher::Type;

private Q_SLOTS:
    void literalValues_data()
    {
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("values"); // "-": not known without running it
        const auto row = [](const char* pattern, const char* values) { QTest::newRow(pattern) << pattern << values; };
        // Alternatives of literals are looked up one by one.
        row("foo", "foo");
        row("foo|bar", "bar,foo");
        row("foo|bar|foo", "bar,foo");
        row("", "");
        row("foo|", ",foo");
        row("(foo|bar)", "bar,foo");
        row("(?:foo|bar)baz", "barbaz,foobaz");
        row("a(b|c(d|e))f", "abf,acdf,acef");
        row("colou?r", "color,colour");
        row("(ab)?c", "abc,c");
        row("node-[ab1-3]", "node-1,node-2,node-3,node-a,node-b");
        row("10\\.0\\.0\\.1", "10.0.0.1");
        row("ä?b", "b,äb");
        // Anything else is not.
        for (const char* pattern : {"foo.*", "foo+", "a{2}", "[^a]", "[a-]", "\\d", "^foo", "foo$", "(?i)foo", "(?P<n>foo)", "foo??",
                 "a.b", "[[:alpha:]]", "\\Qa\\E", "(a|b", "a)", "[a-z][a-z][a-z]"})
            row(pattern, "-");
    }
    void literalValues()
    {
        QFETCH(QString, pattern);
        const auto found = tsdb::literalValues(pattern.toStdString());
        QStringList values;
        if (found)
            for (const auto& value : *found)
                values << QString::fromStdString(value);
        QTEST(found ? values.join(',') : QString("-"), "values");
        // What is listed is what the expression accepts.
        if (const auto asked = Matcher::make(Regex, "x", pattern.toStdString()); asked && found)
            for (const auto& value : *found)
                QVERIFY(asked->matches(value));
    }

    void shapesAnswerAsTheExpression_data()
    {
        QTest::addColumn<QString>("pattern");
        for (const char* pattern : {"foo.*", "foo.+", ".*foo", ".+foo", ".*foo.*", ".+foo.+", ".*", ".+", "foo", "", "foo.*bar", "fo[o]+",
                 "foo.*?", "foo.*+", "fo*", "fö*", "(?i)foo.*", "a|foo.*", "foo\\.bar.*", "foo(?i)BAR", "^foo.*", "f.o", "foo{1}", "foo.{1}",
                 "(?s).*foo", "foo\\n.*", ".*\\.foo"})
            QTest::newRow(pattern) << pattern;
    }
    void shapesAnswerAsTheExpression()
    {
        QFETCH(QString, pattern);
        for (const auto type : {Regex, NotRegex}) {
            const auto asked = Matcher::make(type, "x", pattern.toStdString());
            if (!asked)
                return; // Go's syntax does not know it
            const tsdb::ShapedMatcher shaped(*asked);
            for (const std::string value : {"", "f", "fo", "foo", "foobar", "barfoo", "afoob", "foofoo", "FOO", "foo.bar", "foo\n", "\nfoo",
                     "foo\nx", "a\nfoo", "fö", "fx", "föö", "a", "foo.", ".foo", "foox", "xfoo"})
                QVERIFY2(shaped.matches(value) == asked->matches(value), value.c_str());
        }
    }

    void setsOfReferences()
    {
        std::mt19937 random(5);
        for (int round = 0; round < 500; ++round) {
            const auto draw = [&](std::size_t count, std::uint32_t among) {
                std::set<std::uint32_t> refs;
                for (std::size_t i = 0; i < count; ++i)
                    refs.insert(1 + static_cast<std::uint32_t>(random()) % among);
                return tsdb::Refs(refs.begin(), refs.end());
            };
            const std::uint32_t among = round % 2 == 0 ? 300 : 100'000;
            const auto a = draw(random() % 200, among);
            const auto b = draw(random() % 3 == 0 ? 5000 : random() % 200, among);
            tsdb::Refs expected;
            std::set_intersection(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(expected));
            QCOMPARE(tsdb::intersection(a, b), expected);
            QCOMPARE(tsdb::intersection(b, a), expected);
            const auto onlyA = tsdb::difference(a, b);
            expected.clear();
            std::set_difference(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(expected));
            QCOMPARE(onlyA, expected);
            expected.clear();
            std::set_union(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(expected));
            QCOMPARE(tsdb::disjointUnion({onlyA, {}, b}), expected);
        }
        QVERIFY(tsdb::disjointUnion({}).empty());
        tsdb::PostingList list; // also out of order, as a replay may bring it
        std::set<std::uint32_t> expected;
        for (int i = 0; i < 1000; ++i) {
            const auto ref = static_cast<std::uint32_t>(random() % 500);
            list.add(ref);
            expected.insert(ref);
        }
        QVERIFY(std::ranges::equal(list.refs(), expected));
        list.remove([](std::uint32_t ref) { return ref != 7; });
        QCOMPARE(list.memory(), std::size_t{0});
    }

    void hashTable()
    {
        tsdb::FlatIndex index;
        std::map<std::uint32_t, std::uint32_t> model; // number → hash
        std::mt19937 random(3);
        for (std::uint32_t i = 0; i < 20'000; ++i) {
            const auto number = static_cast<std::uint32_t>(random() % 2000);
            const auto known = model.find(number);
            if (known != model.end()) {
                index.erase(known->second, number);
                model.erase(known);
            } else {
                const auto hash = static_cast<std::uint32_t>(random() % 64); // many collide
                index.insert(hash, number);
                model[number] = hash;
            }
        }
        QCOMPARE(index.size(), model.size());
        for (std::uint32_t number = 0; number < 2000; ++number) {
            const auto hash = model.contains(number) ? model[number] : number % 64;
            const auto found = index.find(hash, [number](std::uint32_t candidate) { return candidate == number; });
            QCOMPARE(found, model.contains(number) ? number : tsdb::FlatIndex::none);
        }
    }

    /// Random series come and go, random matchers are asked; the answer is that of trying every series.
    void randomMatchers()
    {
        const auto seed = QRandomGenerator::global()->generate();
        std::mt19937 random(seed);
        const auto pick = [&random](const std::vector<const char*>& texts) { return texts[random() % texts.size()]; };
        const std::vector<const char*> names{"__name__", "job", "instance", "zone", "id", "absent"};
        const std::vector<const char*> values{"", "a", "b", "ab", "abc", "b1", "b2", "x\ny"};
        const std::vector<const char*> patterns{"", "a", "a|b", "a|", "a.*", ".*", ".+", ".*b.*", "b[12]", "b[0-9]", "(a|b).?", "[^a]*", "x.*",
            "i1.*", "i.+7", "i(1|2|3)"};
        tsdb::Head head;
        std::map<tsdb::SeriesRef, Labels> alive;
        std::int64_t t = 0;
        for (int round = 0; round < 40; ++round) {
            for (int i = 0; i < 30; ++i) {
                std::vector<Labels::Pair> pairs{{"__name__", pick({"up", "a", "b1", "abc"})}};
                for (const char* name : {"job", "instance", "zone"})
                    pairs.emplace_back(name, pick(values));
                if (random() % 2 == 0)
                    pairs.emplace_back("id", "i" + std::to_string(random() % 500));
                const auto labels = Labels::from(std::move(pairs));
                alive[put(head, labels, t += 1000, 1).ref] = labels;
            }
            if (round % 10 == 9) { // what has had no sample for long goes
                head.truncate(t - 100'000);
                std::erase_if(alive, [&](const auto& item) { return !head.contains(item.first); });
                QCOMPARE(alive.size(), head.stats().series);
            }
            for (int i = 0; i < 40; ++i) {
                std::vector<Matcher> matchers;
                QString asked;
                for (auto count = random() % 4; count > 0; --count) {
                    const auto type = static_cast<Matcher::Type>(random() % 4);
                    const bool isRegex = type == Regex || type == NotRegex;
                    matchers.push_back(matcher(type, pick(names), pick(isRegex ? patterns : values)));
                    asked += QString::fromStdString(matchers.back().toString()) + ", ";
                }
                std::vector<tsdb::SeriesRef> expected;
                for (const auto& [ref, labels] : alive)
                    if (model::matchesAll(matchers, labels))
                        expected.push_back(ref);
                const auto selection = head.select(matchers, longAgo, forever, tsdb::Want::Labels);
                std::vector<tsdb::SeriesRef> refs;
                std::set<std::string> labelNames;
                std::set<std::string> jobs;
                for (std::size_t k = 0; k < selection.size(); ++k) {
                    refs.push_back(selection.ref(k));
                    QCOMPARE(selection.labels(k), alive[refs.back()]);
                    for (const auto& [name, value] : selection.labels(k)) {
                        labelNames.insert(std::string(name));
                        if (name == "job")
                            jobs.insert(std::string(value));
                    }
                }
                QVERIFY2(refs == expected, qPrintable(QString("seed %1: %2").arg(seed).arg(asked)));
                QVERIFY(std::ranges::equal(head.labelNames(matchers), labelNames));
                QVERIFY(std::ranges::equal(head.labelValues("job", matchers), jobs));
            }
        }
    }

    void statistics()
    {
        tsdb::Head head;
        put(head, {{"__name__", "up"}, {"instance", "localhost:9090"}}, 1, 1);
        put(head, {{"__name__", "up"}, {"instance", "localhost:9093"}}, 1, 1);
        put(head, {{"__name__", "ALERTS"}, {"alertname", "Down"}}, 2, 1);
        const auto list = [](const std::vector<tsdb::NamedCount>& counts) {
            QStringList parts;
            for (const auto& [name, count] : counts)
                parts << QString("%1:%2").arg(QString::fromStdString(name)).arg(count);
            return parts.join(' ');
        };
        const auto all = head.statistics();
        QCOMPARE(all.series, std::size_t{3});
        QCOMPARE(all.labelPairs, std::size_t{5});
        QCOMPARE(all.chunks, std::size_t{3});
        QCOMPARE(all.minTime, qint64{1});
        QCOMPARE(all.maxTime, qint64{2});
        QCOMPARE(list(all.seriesByMetricName), QString("up:2 ALERTS:1"));
        QCOMPARE(list(all.labelValuesByName), QString("__name__:2 instance:2 alertname:1"));
        QCOMPARE(list(all.bytesByLabelName), QString("instance:28 __name__:8 alertname:4"));
        QCOMPARE(list(all.seriesByLabelPair),
            QString("__name__=up:2 __name__=ALERTS:1 alertname=Down:1 instance=localhost:9090:1 instance=localhost:9093:1"));
        QCOMPARE(list(head.statistics(1).labelValuesByName), QString("__name__:2"));
        QCOMPARE(list(tsdb::Head().statistics().seriesByLabelPair), QString());
    }

    void labelNamesAndValues()
    {
        tsdb::Head head;
        put(head, {{"__name__", "up"}, {"job", "z"}}, 1, 1);
        put(head, {{"__name__", "up"}, {"job", "a"}, {"zone", "1"}}, 1, 1);
        QCOMPARE(text(head.labelNames()), QString("__name__ job zone"));
        QCOMPARE(text(head.labelNames({matcher(Equal, "job", "z")})), QString("__name__ job"));
        QCOMPARE(text(head.labelValues("job")), QString("a z"));
        QCOMPARE(text(head.labelValues("job", {matcher(NotEqual, "zone", "")})), QString("a"));
        QCOMPARE(text(head.labelValues("nothing")), QString());
    }

    /// Their order is remembered while series come and go.
    void labelValuesAgain()
    {
        tsdb::Head head;
        const auto add = [&](const std::string& job, qint64 t) { put(head, {{"__name__", "up"}, {"job", job}}, t, 1); };
        for (const char* job : {"m", "c", "x"})
            add(job, 1);
        QCOMPARE(text(head.labelValues("job")), QString("c m x"));
        for (const char* job : {"n", "a", "m", "z", "d"})
            add(job, 10);
        QCOMPARE(text(head.labelValues("job")), QString("a c d m n x z"));
        head.truncate(5);
        QCOMPARE(text(head.labelValues("job")), QString("a d m n z"));
        add("b", 11);
        QCOMPARE(text(head.labelValues("job")), QString("a b d m n z"));
    }
};

HALAB_TEST(IndexTest, "index")
#include "index_test.moc"
