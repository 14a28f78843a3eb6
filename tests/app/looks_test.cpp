// Tests readability problems that can be detected without screenshots, such as clipped text and indistinguishable
// icons.

#include "app/sample_snapshot.h"
#include "app/waiting.h"
#include "gui/inspector/panel/node_verbs.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/shown_text.h"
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

class LooksTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        Theme::instance().setTextScale(1);
        Theme::instance().apply(Theme::Mode::Light);
    }

    void aTextIsAsHighAsItNeeds_data()
    {
        QTest::addColumn<int>("levels"); // nesting depth of the layouts
        for (const int levels : {1, 3, 8})
            QTest::addRow("%d", levels) << levels;
    }

    /// The height must be right on the first paint after the window narrows.
    void aTextIsAsHighAsItNeeds()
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
        settleLayouts();
        QVERIFY(label->height() > before);
        QCOMPARE(label->height(), label->heightForWidth(label->width()));
    }

    /// The initial height must assume normal wrapping, not one word per line.
    void aDialogHasNoHoles()
    {
        QDialog dialog;
        dialog.setMinimumWidth(460);
        auto* column = new QVBoxLayout(&dialog);
        auto* label = new WrapLabel(&dialog);
        label->setText(QStringLiteral(
            "Matching alerts send no notifications. The other Alertmanagers receive the silence by gossip."));
        column->addWidget(label);
        dialog.show();
        settleLayouts();
        const auto edges = column->contentsMargins();
        QVERIFY(dialog.height() <= label->height() + edges.top() + edges.bottom() + label->fontMetrics().height());
    }

    void unitsStayWithTheirNumbers_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("shown"); // _ stands for a non-breaking space
        const auto row = [](const char* text, const char* shown) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(shown);
        };
        row("the alert has to hold for 4 s, and", "the alert has to hold for 4_s, and");
        row("after 25 ms, with the same id.", "after 25_ms, with the same id.");
        row("1 h 5 min", "1_h 5_min");
        row("2.0 seconds", "2.0_seconds");
        row("2 servers", "2 servers");
        row("3 minutes-long", "3 minutes-long");
        row("prometheus-2 sends", "prometheus-2 sends");
    }

    void unitsStayWithTheirNumbers()
    {
        QFETCH(QString, text);
        QFETCH(QString, shown);
        QCOMPARE(withUnits(text).replace(QChar(QChar::Nbsp), u'_'), shown);
        WrapLabel label;
        label.setText(text);
        QCOMPARE(label.text(), text);
    }

    void flagsStayWithTheirHyphens()
    {
        const auto text = QStringLiteral("start it with --cluster.peer, not without");
        QCOMPARE(unbroken(text).replace(QChar(QChar::ByteOrderMark), u'_'),
            QStringLiteral("start it with --_cluster.peer, not without"));
        WrapLabel label;
        label.setText(text);
        QCOMPARE(label.text(), text);
    }

    void aChoiceIsReadWhole_data()
    {
        QTest::addColumn<double>("scale");
        for (const double scale : {0.8, 1.0, 1.5, 2.0})
            QTest::addRow("text at %g %%", scale * 100) << scale;
    }

    void aChoiceIsReadWhole()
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
        const auto room = box.style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, &box);
        QVERIFY2(room.width() >= box.fontMetrics().horizontalAdvance(text), qPrintable(QString::number(room.width())));
        QVERIFY(room.right() <= box.width() - Theme::letter()); // leaves space for the arrow
    }

    void whatIsOffLooksOff_data()
    {
        QTest::addColumn<int>("mode");
        QTest::newRow("light") << int(Theme::Mode::Light);
        QTest::newRow("dark") << int(Theme::Mode::Dark);
    }

    void whatIsOffLooksOff()
    {
        QFETCH(int, mode);
        Theme::instance().apply(Theme::Mode(mode));
        const auto icon = symbolIcon(Symbol::Next, Theme::instance().colors().text);
        const auto strength = [&](QIcon::Mode state) {
            const auto image = icon.pixmap(QSize(16, 16), 1.0, state).toImage();
            int sum = 0;
            for (int y = 0; y < image.height(); ++y)
                for (int x = 0; x < image.width(); ++x)
                    sum += image.pixelColor(x, y).alpha();
            return sum;
        };
        QVERIFY(strength(QIcon::Disabled) > 0);
        QVERIFY(strength(QIcon::Disabled) < strength(QIcon::Normal) / 2);
    }

    /// For example, a destructive action must not look like a restart.
    void eachVerbHasItsPicture()
    {
        std::set<Symbol> seen;
        using Target = lab::Fault::Target;
        for (const auto& fault : lab::faults()) {
            const bool isEveryday =
                fault.target == Target::Node ? fault.isPlain() : fault.word == "partition" || fault.word == "heal";
            if (!isEveryday)
                continue; // shares the icon of the related basic fault
            const auto symbol = faultSymbol(fault.word);
            const bool isNew = seen.insert(symbol).second || fault.word == "resume"; // shares the icon of "start"
            QVERIFY2(symbol != Symbol::Hourglass && isNew, fault.word.data());
        }
    }

    void theGuideFitsItsPane_data()
    {
        QTest::addColumn<double>("scale");
        QTest::addColumn<bool>("isSmall");
        for (const double scale : {0.8, 1.0, 1.5, 2.0})
            for (const bool isSmall : {false, true})
                QTest::addRow("text at %g %%%s", scale * 100, isSmall ? ", small window" : "") << scale << isSmall;
    }

    /// Uses the pane's minimum width. The guide has no horizontal scroll bar.
    void theGuideFitsItsPane()
    {
        QFETCH(double, scale);
        QFETCH(bool, isSmall);
        Theme::instance().setTextScale(scale);
        constexpr double narrowest = 19.3; // in multiples of the font size
        GuidePanel panel;
        panel.resize(std::max(214, int(narrowest * Theme::letter())), 500);
        panel.setSmall(isSmall);
        auto guide = test::sampleGuide();
        guide.steps[1].points = 100;
        panel.QWidget::show();
        panel.show(guide);
        test::comeToRest();
        settleLayouts();
        const auto* area = panel.findChild<QScrollArea*>();
        QVERIFY2(area->widget()->width() <= area->viewport()->width(),
            qPrintable(QStringLiteral("%1 > %2").arg(area->widget()->width()).arg(area->viewport()->width())));
        // In a small window the Solve button stays outside the scroll area.
        int inSight = 0;
        for (const auto* solve : panel.findChildren<QWidget*>(QStringLiteral("solve")))
            inSight += solve->isVisible() && !area->isAncestorOf(solve);
        QCOMPARE(inSight, isSmall ? 1 : 0);
    }
};

HALAB_TEST(LooksTest, "looks")
#include "looks_test.moc"
