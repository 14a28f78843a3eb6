// Tests the table that compares the state of two cluster members.

#include "gui/inspector/figures/comparison.h"
#include "support/registry.h"

#include <QTest>

using namespace halab::app;

class ComparisonTest : public QObject {
    Q_OBJECT

    static Card makeCard(const char* key, const char* title, const char* chip, const char* until = "")
    {
        Card out;
        out.key = QString::fromLatin1(key);
        out.title = QString::fromLatin1(title);
        out.chip = QString::fromLatin1(chip);
        out.rows << CardRow{CardRow::Mark::None, QStringLiteral("until"), QString::fromLatin1(until)};
        return out;
    }

    static CardState stateOf(const Card& card)
    {
        return {.state = card.chip, .details = card.chip + QStringLiteral(" until ") + card.rows.last().right};
    }

    static NodeItems makeMemberState(const char* member, const QList<Card>& cards)
    {
        return {.node = QString::fromLatin1(member), .hasResponded = true, .cards = cards};
    }

private Q_SLOTS:
    void findsNoDifferenceBetweenEqualMembers()
    {
        const QList<Card> sharedCards{makeCard("1", "{a}", "active", "01:00")};
        const auto out = compareNodeItems(QStringLiteral("Silences"), makeMemberState("am-1", sharedCards),
            makeMemberState("am-2", sharedCards), stateOf);
        QCOMPARE(out.differences, 0);
        QCOMPARE(out.table.headers, (QStringList{"Silences", "…-1", "…-2"}));
        QCOMPARE(out.table.rows.size(), 1);
        QCOMPARE(out.table.rows[0].cells, (QStringList{"{a}", "active", "active"}));
        QVERIFY(!out.table.rows[0].isHighlighted);
    }

    void marksDifferencesAndListsThemFirst()
    {
        const auto out = compareNodeItems(QStringLiteral("Silences"),
            makeMemberState("am-1",
                {makeCard("1", "{a}", "active"), makeCard("2", "{b}", "active"),
                    makeCard("3", "{c}", "active", "01:00")}),
            makeMemberState("am-2",
                {makeCard("1", "{a}", "active"), makeCard("4", "{d}", "expired"),
                    makeCard("3", "{c}", "active", "02:00")}),
            stateOf);
        QCOMPARE(out.differences, 3);
        QCOMPARE(out.table.rows[0].cells, (QStringList{"≠ {b}", "active", "missing"}));
        QCOMPARE(out.table.rows[1].cells, (QStringList{"≠ {c}", "active until 01:00", "active until 02:00"}));
        QCOMPARE(out.table.rows[2].cells, (QStringList{"≠ {d}", "missing", "expired"}));
        QCOMPARE(out.table.rows[3].cells.front(), QStringLiteral("{a}"));
        QVERIFY(out.table.rows[0].isHighlighted && !out.table.rows[3].isHighlighted);
        QVERIFY(out.table.rows[0].toolTip.contains(QStringLiteral("differs")));
    }

    void unresponsiveMemberIsNotADifference()
    {
        auto unresponsive = makeMemberState("am-2", {});
        unresponsive.hasResponded = false;
        const auto out = compareNodeItems(QStringLiteral("Silences"),
            makeMemberState("am-1", {makeCard("1", "{a}", "active")}), unresponsive, stateOf);
        QCOMPARE(out.differences, 0);
        QCOMPARE(out.table.rows[0].cells.last(), QStringLiteral("no answer"));
    }
};

HALAB_TEST(ComparisonTest, "comparison")
#include "comparison_test.moc"
