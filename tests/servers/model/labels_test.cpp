#include "model/labels.h"
#include "support/registry.h"

#include <algorithm>
#include <compare>
#include <string>
#include <vector>

using namespace halab::model;

/// Label sets: the identity of every series and every alert.
class LabelsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void selfAssignmentKeepsTheLabels()
    {
        halab::model::Labels labels{{"job", "app"}};
        const auto& same = labels;
        labels = same;
        QVERIFY(labels.has("job"));
    }

    void setsAreSortedAndWithoutEmptyValues()
    {
        const Labels labels{{"b", "2"}, {"a", "1"}, {"c", ""}, {"b", "3"}};
        QCOMPARE(labels.toString(), "{a=\"1\", b=\"3\"}"); // of a name given twice the last stays
        QCOMPARE(labels.get("b"), "3");
        QCOMPARE(labels.get("c"), ""); // missing and empty are the same
        QVERIFY(labels.has("a") && !labels.has("c"));
    }

    void labelsAreSetAndRemoved()
    {
        Labels labels;
        labels.set("b", "2");
        labels.set("a", "1");
        labels.set("b", "4");
        QCOMPARE(labels, (Labels{{"a", "1"}, {"b", "4"}}));
        labels.set("a", ""); // an empty value removes
        labels.remove("no such");
        QCOMPARE(labels.size(), 1U);
    }

    void aCopySharesItsTextUntilOneOfThemChanges()
    {
        const Labels first{{"a", "1"}, {"b", "2"}};
        Labels second = first;
        QVERIFY(second.get("a").data() == first.get("a").data());
        second.set("a", "3");
        QCOMPARE(first.get("a"), "1");
        QCOMPARE(second.get("a"), "3");
        second.remove("a");
        second.remove("b");
        QVERIFY(second.empty() && second == Labels{});
    }

    void aNameMayBeEmpty()
    {
        // Remote write carries such labels, and says no to them.
        const Labels labels = Labels::fromViews({{std::string_view(), "1"}, {"a", "2"}});
        QCOMPARE(labels.size(), 2U);
        QCOMPARE(labels.get(""), "1");
        QCOMPARE(labels.get("a"), "2");
    }

    void textsMayBeLong()
    {
        // Up to 254 bytes a length takes one byte, above that five.
        for (const std::size_t size : {0, 1, 127, 128, 254, 255, 256, 70'000}) {
            const std::string text(size, 'x');
            const Labels labels{{"a" + text, "y" + text}, {"b", "z"}};
            QCOMPARE(labels.get("a" + text), "y" + text);
            QCOMPARE(labels.get("b"), "z");
            QCOMPARE(labels.hash(), (Labels{{"b", "z"}, {"a" + text, "y" + text}}).hash());
        }
    }

    void aBuilderChangesManyAtOnce()
    {
        LabelsBuilder builder(Labels{{"a", "1"}, {"b", "2"}, {"c", "3"}});
        builder.set("b", "4");
        builder.set("d", std::string("5"));
        builder.set("0", "6");
        builder.set("c", "");
        builder.remove("a");
        builder.remove("no such");
        QCOMPARE(builder.get("b"), "4");
        QCOMPARE(builder.labels(), (Labels{{"0", "6"}, {"b", "4"}, {"d", "5"}}));
    }

    void theFingerprintIsThatOfTheContent()
    {
        QCOMPARE(fingerprintText(Labels{}.fingerprint()), "cbf29ce484222325"); // FNV-1a of nothing
        QCOMPARE((Labels{{"a", "1"}, {"b", "2"}}).fingerprint(), (Labels{{"b", "2"}, {"a", "1"}}).fingerprint());
        QVERIFY((Labels{{"a", "1b"}}).fingerprint() != (Labels{{"a1", "b"}}).fingerprint()); // separators keep them apart
        QVERIFY((Labels{{"a", "1"}}).hash() != (Labels{{"a", "2"}}).hash());
        QCOMPARE(fingerprintText(0x1f), "000000000000001f");
    }

    void metricsAreWrittenWithTheirName_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("job");
        QTest::addColumn<QString>("text");
        QTest::newRow("both") << "up" << "a" << "up{job=\"a\"}";
        QTest::newRow("only a name") << "up" << "" << "up";
        QTest::newRow("only labels") << "" << "a\"b" << "{job=\"a\\\"b\"}";
        QTest::newRow("nothing") << "" << "" << "{}";
    }

    void metricsAreWrittenWithTheirName()
    {
        QFETCH(QString, name);
        QFETCH(QString, job);
        QFETCH(QString, text);
        const Labels labels{{"__name__", name.toStdString()}, {"job", job.toStdString()}};
        QCOMPARE(QString::fromStdString(labels.toMetricString()), text);
    }

    void prometheusComparesPairByPair()
    {
        QVERIFY((Labels{{"a", "1"}}) < (Labels{{"a", "2"}}));
        QVERIFY((Labels{{"a", "2"}}) < (Labels{{"b", "1"}}));
        QVERIFY((Labels{{"a", "1"}}) < (Labels{{"a", "1"}, {"b", "1"}}));
        QVERIFY((Labels{{"a", "1"}, {"z", "1"}}) < (Labels{{"b", "1"}}));
    }

    void alertmanagerComparesTheNumberFirst()
    {
        QVERIFY(labelSetBefore({{"z", "9"}}, {{"a", "1"}, {"b", "1"}}));
        QVERIFY(labelSetBefore({{"a", "1"}}, {{"a", "2"}}));
        // The set that lacks the smallest differing name comes first.
        QVERIFY(labelSetBefore({{"b", "1"}}, {{"a", "1"}}));
        QVERIFY(!labelSetBefore({{"a", "1"}}, {{"b", "1"}}));
        QVERIFY(!labelSetBefore({{"a", "1"}}, {{"a", "1"}}));
    }

    void namesAreChecked()
    {
        for (const auto* name : {"a", "_", "A9_b", "__name__"})
            QVERIFY2(isValidLabelName(name) && isValidMetricName(name), name);
        for (const auto* name : {"", "9a", "a-b", "a b", "\xC3\xA9"})
            QVERIFY2(!isValidLabelName(name) && !isValidMetricName(name), name);
        QVERIFY(isValidMetricName("job:up:sum") && !isValidLabelName("job:up"));
    }

    /// Pair after pair, whatever lengths the texts have: their bytes are compared in one go.
    void ordersAsPairByPair()
    {
        const std::vector<std::string> texts{
            "", "a", "b", "ab", "a\xff", std::string(7, 'x'), std::string(8, 'x'), std::string(254, 'x'),
            std::string(255, 'x'), std::string(300, 'x') + "y"};
        std::vector<Labels> sets;
        for (const auto& a : texts)
            for (const auto& b : texts)
                for (const auto& c : {"", "z"})
                    sets.push_back(Labels{{"a", a}, {"b", b}, {"bb", c}});
        for (const auto& one : sets)
            for (const auto& other : sets) {
                const auto expected =
                    std::lexicographical_compare_three_way(one.begin(), one.end(), other.begin(), other.end());
                QVERIFY2((one <=> other) == expected, (one.toString() + " " + other.toString()).c_str());
            }
    }

    void removesOnePair()
    {
        const Labels all{{"a", "1"}, {"b", std::string(300, 'x')}, {"c", "3"}};
        for (const std::string name : {"a", "b", "c", "d"}) {
            auto labels = all;
            labels.remove(name);
            QCOMPARE(labels.size(), all.size() - (name == "d" ? 0 : 1));
            QVERIFY(!labels.has(name));
            for (const auto& [other, value] : all)
                QVERIFY(other == name || labels.get(other) == value);
        }
        Labels one{{"a", "1"}};
        one.remove("a");
        QVERIFY(one.empty());
    }
};

HALAB_TEST(LabelsTest, "labels")
#include "labels_test.moc"
