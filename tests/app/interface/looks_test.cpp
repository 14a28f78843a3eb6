// Tests readability problems that can be detected without screenshots, such as clipped text and indistinguishable
// icons.

#include "app/sample_snapshot.h"
#include "app/waiting.h"
#include "gui/inspector/panel/node_action_bar.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/guide_panel.h"
#include "support/registry.h"

#include <QDialog>
#include <QScrollArea>
#include <QStyleOptionComboBox>
#include <QVBoxLayout>

#include <set>

using namespace halab;
using namespace halab::app;

class ReadabilityTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        Theme::instance().setTextScale(1);
        Theme::instance().apply(Theme::Mode::Light);
    }

    void wrappedLabelGetsRequiredHeight_data()
    {
        QTest::addColumn<int>("levels"); // nesting depth of the layouts
        for (const int levels : {1, 3, 8})
            QTest::addRow("%d", levels) << levels;
    }

    /// After the window narrows, one call of flushLayoutRequests() must give the label its full height, so that the
    /// first paint is correct.
    void wrappedLabelGetsRequiredHeight()
    {
        QFETCH(int, levels);
        QWidget window;
        auto* inner = &window;
        for (int i = 0; i < levels; ++i) {
            auto* column = new QVBoxLayout(inner);
            inner = new QWidget(inner);
            column->addWidget(inner);
            column->addStretch();
        }
        auto* label = new WrapLabel(inner);
        (new QVBoxLayout(inner))->addWidget(label);
        label->setText(QStringLiteral("Why did the other Alertmanager not send, though it had the same alert?"));
        window.resize(700, 700);
        window.show();
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        const int before = label->height();
        window.resize(260, 700);
        flushLayoutRequests();
        QVERIFY(label->height() > before);
        QCOMPARE(label->height(), label->heightForWidth(label->width()));
    }

    /// Checks that a dialog with a wrapping label is no taller than its text needs. The initial height must assume
    /// normal wrapping, not one word per line.
    void dialogHasNoExcessHeight()
    {
        QDialog dialog;
        dialog.setMinimumWidth(460);
        auto* column = new QVBoxLayout(&dialog);
        auto* label = new WrapLabel(&dialog);
        label->setText(QStringLiteral(
            "Matching alerts send no notifications. The other Alertmanagers receive the silence by gossip."));
        column->addWidget(label);
        dialog.show();
        flushLayoutRequests();
        const auto margins = column->contentsMargins();
        QVERIFY(dialog.height() <= label->height() + margins.top() + margins.bottom() + label->fontMetrics().height());
    }

    void unitsStayWithTheirNumbers_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedText"); // _ stands for a non-breaking space
        const auto addRow = [](const char* text, const char* shown) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(shown);
        };
        addRow("the alert has to hold for 4 s, and", "the alert has to hold for 4_s, and");
        addRow("after 25 ms, with the same id.", "after 25_ms, with the same id.");
        addRow("1 h 5 min", "1_h 5_min");
        addRow("2.0 seconds", "2.0_seconds");
        addRow("2 servers", "2 servers");
        addRow("3 minutes-long", "3 minutes-long");
        addRow("prometheus-2 sends", "prometheus-2 sends");
    }

    void unitsStayWithTheirNumbers()
    {
        QFETCH(QString, text);
        QFETCH(QString, expectedText);
        QCOMPARE(keepUnitsWithNumbers(text).replace(QChar(QChar::Nbsp), u'_'), expectedText);
        WrapLabel label;
        label.setText(text);
        QCOMPARE(label.text(), text);
    }

    void flagsStayWithTheirHyphens()
    {
        const auto text = QStringLiteral("start it with --cluster.peer, not without");
        QCOMPARE(keepFlagsAndUnitsIntact(text).replace(QChar(QChar::ByteOrderMark), u'_'),
            QStringLiteral("start it with --_cluster.peer, not without"));
        WrapLabel label;
        label.setText(text);
        QCOMPARE(label.text(), text);
    }

    void comboBoxFitsItsText_data()
    {
        QTest::addColumn<double>("scale");
        for (const double scale : {0.8, 1.0, 1.5, 2.0})
            QTest::addRow("text at %g %%", scale * 100) << scale;
    }

    void comboBoxFitsItsText()
    {
        QFETCH(double, scale);
        Theme::instance().setTextScale(scale);
        QWidget window;
        ComboBox box(&window);
        box.setSizeAdjustPolicy(QComboBox::AdjustToContents);
        const auto text = QStringLiteral("alertmanager-2");
        box.addItem(text);
        window.show();
        box.resize(box.sizeHint());
        QStyleOptionComboBox option;
        option.initFrom(&box);
        const auto textRect =
            box.style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, &box);
        QVERIFY2(textRect.width() >= box.fontMetrics().horizontalAdvance(text),
            qPrintable(QString::number(textRect.width())));
        QVERIFY(textRect.right() <= box.width() - Theme::letter()); // leaves space for the arrow
    }

    void disabledIconIsDimmed_data()
    {
        QTest::addColumn<int>("mode");
        QTest::newRow("light") << int(Theme::Mode::Light);
        QTest::newRow("dark") << int(Theme::Mode::Dark);
    }

    void disabledIconIsDimmed()
    {
        QFETCH(int, mode);
        Theme::instance().apply(Theme::Mode(mode));
        const auto icon = symbolIcon(Symbol::Next, Theme::instance().colors().text);
        const auto totalAlpha = [&](QIcon::Mode state) {
            const auto image = icon.pixmap(QSize(16, 16), 1.0, state).toImage();
            int sum = 0;
            for (int y = 0; y < image.height(); ++y)
                for (int x = 0; x < image.width(); ++x)
                    sum += image.pixelColor(x, y).alpha();
            return sum;
        };
        QVERIFY(totalAlpha(QIcon::Disabled) > 0);
        QVERIFY(totalAlpha(QIcon::Disabled) < totalAlpha(QIcon::Normal) / 2);
    }

    /// Each basic fault must have its own icon. For example, a destructive action must not look like a restart.
    void eachBasicFaultHasDistinctIcon()
    {
        std::set<Symbol> seen;
        using Target = lab::FaultDefinition::Target;
        for (const auto& fault : lab::faults()) {
            const bool isBasic = fault.target == Target::Node ? fault.hasDedicatedEvent()
                                                              : fault.keyword == "partition" || fault.keyword == "heal";
            if (!isBasic)
                continue; // shares the icon of the related basic fault
            const auto symbol = faultSymbol(fault.keyword);
            const bool isNew = seen.insert(symbol).second || fault.keyword == "resume"; // shares the icon of "start"
            QVERIFY2(symbol != Symbol::Hourglass && isNew, fault.keyword.data());
        }
        QVERIFY(seen.size() > 1);
    }

    void theGuideFitsItsPane_data()
    {
        QTest::addColumn<double>("scale");
        for (const double scale : {0.8, 1.0, 1.5, 2.0})
            QTest::addRow("%g", scale) << scale;
    }

    /// Checks that the guide's content fits its pane at the pane's minimum width. The guide has no horizontal scroll
    /// bar.
    void theGuideFitsItsPane()
    {
        QFETCH(double, scale);
        Theme::instance().setTextScale(scale);
        constexpr double narrowest = 22; // in multiples of the font size
        GuidePanel panel;
        panel.resize(std::max(214, int(narrowest * Theme::letter())), 500);
        auto guide = test::sampleGuide();
        guide.steps[1].points = 100;
        panel.QWidget::show();
        panel.show(guide);
        test::waitForStableLayout();
        flushLayoutRequests();
        const auto* area = panel.findChild<QScrollArea*>();
        QVERIFY2(area->widget()->width() <= area->viewport()->width(),
            qPrintable(QStringLiteral("%1 > %2").arg(area->widget()->width()).arg(area->viewport()->width())));
        // The Solve button stays outside the scroll area.
        int pinnedCount = 0;
        for (const auto* solve : panel.findChildren<QWidget*>(QStringLiteral("solve")))
            pinnedCount += solve->isVisible() && !area->isAncestorOf(solve);
        QCOMPARE(pinnedCount, 1);
    }
};

HALAB_TEST(ReadabilityTest, "looks")
#include "looks_test.moc"
