// Tests the table that compares the state of two cluster members.

#include "gui/inspector/figures/comparison.h"
#include "support/registry.h"

#include <QTest>

using namespace halab::app;

class ComparisonTest : public QObject {
    Q_OBJECT

    static Card card(const char* key, const char* title, const char* chip, const char* until = "")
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

    static Holdings holdings(const char* member, const QList<Card>& cards)
    {
        return {.member = QString::fromLatin1(member), .isKnown = true, .cards = cards};
    }

private Q_SLOTS:
    void theSame()
    {
        const QList<Card> both{card("1", "{a}", "active", "01:00")};
        const auto out = compare(QStringLiteral("Silences"), holdings("am-1", both), holdings("am-2", both), stateOf);
        QCOMPARE(out.differences, 0);
        QCOMPARE(out.table.head, (QStringList{"Silences", "…-1", "…-2"}));
        QCOMPARE(out.table.rows.size(), 1);
        QCOMPARE(out.table.rows[0].cells, (QStringList{"{a}", "active", "active"}));
        QVERIFY(!out.table.rows[0].isMarked);
    }

    void whatDiffersStandsFirst()
    {
        const auto out = compare(QStringLiteral("Silences"),
            holdings(
                "am-1", {card("1", "{a}", "active"), card("2", "{b}", "active"), card("3", "{c}", "active", "01:00")}),
            holdings(
                "am-2", {card("1", "{a}", "active"), card("4", "{d}", "expired"), card("3", "{c}", "active", "02:00")}),
            stateOf);
        QCOMPARE(out.differences, 3);
        QCOMPARE(out.table.rows[0].cells, (QStringList{"≠ {b}", "active", "missing"}));
        QCOMPARE(out.table.rows[1].cells, (QStringList{"≠ {c}", "active until 01:00", "active until 02:00"}));
        QCOMPARE(out.table.rows[2].cells, (QStringList{"≠ {d}", "missing", "expired"}));
        QCOMPARE(out.table.rows[3].cells.front(), QStringLiteral("{a}"));
        QVERIFY(out.table.rows[0].isMarked && !out.table.rows[3].isMarked);
        QVERIFY(out.table.rows[0].toolTip.contains(QStringLiteral("differs")));
    }

    void silenceIsNoDifference()
    {
        auto away = holdings("am-2", {});
        away.isKnown = false;
        const auto out =
            compare(QStringLiteral("Silences"), holdings("am-1", {card("1", "{a}", "active")}), away, stateOf);
        QCOMPARE(out.differences, 0);
        QCOMPARE(out.table.rows[0].cells.last(), QStringLiteral("no answer"));
    }
};

HALAB_TEST(ComparisonTest, "comparison")
#include "comparison_test.moc"
