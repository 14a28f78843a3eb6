// Tests that CardList lays out changed cards immediately. On a slow machine, the next update arrives before the event
// loop has caught up. These tests therefore check the layout without running the event loop.

#include "app/painted_texts.h"
#include "app/waiting.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_list.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::app;

class CardListTest : public QObject {
    Q_OBJECT

    static Card makeCard(const QString& name, int rows)
    {
        Card out;
        out.key = out.title = name;
        for (int row = 0; row < rows; ++row)
            out.rows << CardRow{.mark = CardRow::Mark::Done,
                .text =
                    QStringLiteral("Row %1 of %2, with more words than one line has room for").arg(row + 1).arg(rows),
                .right = QStringLiteral("01:07.3")};
        return out;
    }

    static void showList(CardList& list, const QList<Card>& cards)
    {
        list.resize(340, 400);
        list.show(cards, {});
        list.setVisible(true);
        test::waitForStableLayout();
    }

private Q_SLOTS:
    void initTestCase() { Theme::instance().apply(Theme::Mode::Light); }

    void newCardsAndRowsAreNotClipped()
    {
        CardList list(QStringLiteral("Cards"));
        showList(list, {makeCard(QStringLiteral("First"), 2)});
        list.show({makeCard(QStringLiteral("First"), 6), makeCard(QStringLiteral("Second"), 6)}, {});
        const auto clippedWidgets = test::findClippedWidgets(list);
        QVERIFY2(clippedWidgets.isEmpty(), qPrintable(clippedWidgets.join(u'\n')));
    }

    void hidesRemovedCardsAndRows()
    {
        CardList list(QStringLiteral("Cards"));
        showList(list, {makeCard(QStringLiteral("First"), 2), makeCard(QStringLiteral("Second"), 1)});
        list.show({makeCard(QStringLiteral("First"), 3)}, {});
        const auto shown = test::visibleWidgetTexts(list);
        QVERIFY2(shown.contains(u"Row 1 of 3"), qPrintable(shown));
        QVERIFY2(!shown.contains(u"Row 1 of 2") && !shown.contains(u"Second"), qPrintable(shown));
    }
};

HALAB_TEST(CardListTest, "card_list")
#include "card_list_test.moc"
