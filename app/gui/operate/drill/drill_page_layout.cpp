// Builds the widgets of DrillPage and adapts their layout to the window size.

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/focus_order.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/drill/drill_table.h"
#include "gui/operate/drill/drill_text.h"
#include "gui/views/accessibility/announcer.h"
#include "gui/workspace/panes/run_head.h"

#include <QProgressBar>
#include <QPushButton>
#include <QShortcut>
#include <QVBoxLayout>

namespace halab::app {

namespace drill_layout {

/// In multiples of the font size. A narrower window shows one tab at a time, and a shorter one hides the summary and
/// the legend.
constexpr int wideFrom = 76, highFrom = 44;

template <class Widget> Widget* named(Widget* widget, const char* name)
{
    widget->setObjectName(QString::fromLatin1(name));
    return widget;
}

template <class Label> Label* mutedLabel(QWidget* parent, const char* name)
{
    auto* label = named(new Label(parent), name);
    label->setProperty("role", "muted");
    return label;
}

QVBoxLayout* makeCard(QWidget* parent, int margin)
{
    auto* card = new QFrame(parent);
    card->setProperty("card", "true");
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(margin, margin, margin, margin);
    column->setSpacing(2);
    return column;
}

} // namespace drill_layout

DrillPage::DrillPage(QWidget* parent)
    : QWidget(parent)
    , m_work(new DrillWork(this))
    , m_head(new RunHead(this))
    , m_announcer(new Announcer(this))
{
    setObjectName(QStringLiteral("drillPage"));
    fillHead();
    auto* body = new QVBoxLayout;
    body->setContentsMargins(12, 10, 12, 8);
    body->setSpacing(6);
    body->addWidget(makeVerdict());
    m_parts = drill_layout::named(new TabStrip(this), "drillParts");
    m_parts->setAccessibleName(tr("Parts of this page"));
    auto* row = new QHBoxLayout;
    row->setSpacing(10);
    row->addWidget(makeTable(), 16);
    row->addWidget(makeSide(), 9);
    body->addWidget(m_parts);
    body->addLayout(row, 1);
    body->addWidget(makeFoot());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_head);
    column->addLayout(body, 1);
    connectParts();
    arrange();
}

void DrillPage::fillHead()
{
    using drill_layout::named;
    auto* back = m_head->addButton("drillBack", Symbol::Back, tr("Back"), QStringLiteral("Esc"));
    m_runs = drill_layout::mutedLabel<ElidedLabel>(m_head, "drillRuns");
    m_progress = named(new QProgressBar(m_head), "drillProgress");
    m_progress->setAccessibleName(tr("Progress of the drill"));
    m_progress->setTextVisible(false);
    m_stop = named(new QPushButton(tr("Cancel"), m_head), "drillStop");
    m_badge = new QLabel(tr("SIMULATED"), m_head);
    m_badge->setProperty("role", "ok");
    auto* theme = m_head->addButton("drillTheme", Symbol::Theme, tr("Light or dark"), QStringLiteral("Ctrl+T"));
    m_head->clock()->hide();
    auto* row = m_head->row();
    row->addWidget(back);
    row->addSpacing(4);
    row->addWidget(m_head->title());
    row->addWidget(m_runs);
    row->addStretch(1);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_progress, m_stop, m_badge, theme})
        row->addWidget(widget, 0, Qt::AlignVCenter);
    connect(back, &QToolButton::clicked, this, &DrillPage::backWanted);
    connect(theme, &QToolButton::clicked, this, &DrillPage::themeWanted);
}

QWidget* DrillPage::makeVerdict()
{
    auto* column = drill_layout::makeCard(this, 10);
    m_verdict = static_cast<QFrame*>(column->parentWidget());
    m_headline = drill_layout::named(new WrapLabel(m_verdict), "drillHeadline");
    m_summary = new WrapLabel(m_verdict);
    m_noteBox = new QWidget(m_verdict);
    m_note = drill_layout::named(new WrapLabel(m_noteBox), "drillNote");
    m_undo = drill_layout::named(new QPushButton(tr("Undo"), m_noteBox), "drillUndo");
    auto* row = new QHBoxLayout(m_noteBox);
    row->setContentsMargins(0, 2, 0, 0);
    row->addWidget(m_note, 1);
    row->addWidget(m_undo);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_headline, m_summary, m_noteBox})
        column->addWidget(widget);
    return m_verdict;
}

QWidget* DrillPage::makeTable()
{
    auto* column = drill_layout::makeCard(this, 6);
    m_tableBox = column->parentWidget();
    m_table = new DrillTable(m_tableBox);
    m_legend = drill_layout::mutedLabel<WrapLabel>(m_tableBox, "drillLegend");
    m_legend->setText(tr("The worst found. Filled: a configuration can prevent it. Outlined: none can."));
    m_legend->setContentsMargins(10, 2, 10, 2);
    column->addWidget(m_table, 1);
    column->addWidget(m_legend);
    return m_tableBox;
}

QWidget* DrillPage::makeSide()
{
    using drill_layout::named;
    auto* column = drill_layout::makeCard(this, 6);
    m_side = column->parentWidget();
    m_text = new DrillText(m_side);
    m_buttons = new QWidget(m_side);
    m_watch = named(new QPushButton(tr("Watch it"), m_buttons), "drillWatch");
    m_watch->setProperty("kind", "primary");
    m_fix = named(new QPushButton(tr("Fix it and try again"), m_buttons), "drillFix");
    m_next = named(new QPushButton(tr("First finding"), m_buttons), "drillNext");
    m_next->setToolTip(tr("Go to the next finding (F8)"));
    m_link = named(new QPushButton(tr("Copy a link…"), m_buttons), "drillLink");
    auto* buttons = new FlowLayout(m_buttons, 6, 6);
    for (auto* button : {m_watch, m_fix, m_next, m_link})
        buttons->addWidget(button);
    auto* row = new QHBoxLayout;
    row->setContentsMargins(12, 2, 12, 4);
    row->addWidget(m_buttons);
    column->addWidget(m_text, 1);
    column->addLayout(row);
    return m_side;
}

QWidget* DrillPage::makeFoot()
{
    auto* foot = new QWidget(this);
    m_limits = new QWidget(foot);
    m_notTried = drill_layout::mutedLabel<ElidedLabel>(m_limits, "drillNotTried");
    m_assumed = drill_layout::mutedLabel<ElidedLabel>(m_limits, "drillAssumed");
    auto* lines = new QVBoxLayout(m_limits);
    lines->setContentsMargins(4, 0, 0, 0);
    lines->setSpacing(2);
    lines->addWidget(m_notTried);
    lines->addWidget(m_assumed);
    m_pairs = drill_layout::named(new QPushButton(tr("Try two failures at once"), foot), "drillPairs");
    m_pairs->setToolTip(tr("This takes much longer. You can cancel it at any time."));
    auto* row = new QHBoxLayout(foot);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_limits, 1);
    row->addWidget(m_pairs);
    return foot;
}

void DrillPage::connectParts()
{
    connect(m_work, &DrillWork::progressed, this, &DrillPage::take);
    connect(m_work, &DrillWork::recorded, this, [this](const QByteArray& file) {
        const auto finding = m_watched.value_or(lab::drill::Finding());
        endWatching();
        Q_EMIT recordingMade(file, finding);
    });
    connect(m_work, &DrillWork::failed, this, [this](const QString& why) {
        endWatching();
        say(tr("Could not record this run: %1").arg(why));
    });
    connect(m_table, &DrillTable::chosen, this, [this] {
        m_isChosen = true;
        m_finding.clear();
        if (m_parts->current() == drill_part::limits)
            m_parts->setCurrent(drill_part::finding);
        showChosen();
    });
    // in a narrow window, the details are on another tab
    for (const auto signal : {&DrillTable::clicked, &DrillTable::activated})
        connect(m_table, signal, this, [this] {
            m_parts->setCurrent(drill_part::finding);
            focusFirst();
        });
    connect(m_parts, &TabStrip::currentChanged, this, [this] {
        showChosen();
        arrange();
    });
    connect(m_stop, &QPushButton::clicked, this, [this] {
        if (m_news.isOver)
            return start(m_options.failures);
        m_isStopped = true;
        m_work->stop();
    });
    connect(m_pairs, &QPushButton::clicked, this, [this] { start(2); });
    connect(m_watch, &QPushButton::clicked, this, &DrillPage::watch);
    connect(m_link, &QPushButton::clicked, this, &DrillPage::linkWanted);
    connect(m_fix, &QPushButton::clicked, this, &DrillPage::fix);
    connect(m_undo, &QPushButton::clicked, this, &DrillPage::undo);
    connect(m_next, &QPushButton::clicked, this, [this] { goToFinding(1); });
    const auto key = [this](const QKeySequence& keys, auto action) {
        connect(new QShortcut(keys, this, nullptr, nullptr, Qt::WidgetWithChildrenShortcut), &QShortcut::activated,
            this, action);
    };
    key(Qt::Key_F8, [this] { goToFinding(1); });
    key(Qt::SHIFT | Qt::Key_F8, [this] { goToFinding(-1); });
    key(Qt::Key_Escape, [this] { Q_EMIT backWanted(); });
    connect(&Theme::instance(), &Theme::changed, this, &DrillPage::arrange);
}

/// Recomputes the tab order first, because the tab strip moves with the window's width.
bool DrillPage::focusNextPrevChild(bool next)
{
    const auto order = focusOrder(this);
    for (qsizetype i = 1; i < order.size(); ++i)
        setTabOrder(order[i - 1], order[i]);
    return QWidget::focusNextPrevChild(next);
}

void DrillPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

void DrillPage::arrange()
{
    const int letter = Theme::letter();
    const bool isWide = width() >= drill_layout::wideFrom * letter,
               isHigh = height() >= drill_layout::highFrom * letter;
    QList<TabStrip::Tab> parts{{.id = drill_part::finding, .title = tr("Finding")},
        {.id = drill_part::limits, .title = tr("Limits"), .about = tr("What was not tried, and what was assumed")}};
    if (!isWide)
        parts.prepend({.id = drill_part::table, .title = tr("Table")});
    m_parts->setTabs(parts);
    auto* home = static_cast<QBoxLayout*>(isWide ? m_side->layout() : layout()->itemAt(1)->layout());
    if (home->indexOf(m_parts) < 0) { // put the tabs above the content that they switch
        m_parts->setContentsMargins(isWide ? 14 : 4, 0, 4, 0);
        home->insertWidget(isWide ? 0 : 1, m_parts);
        m_parts->show();
    }
    const bool isTable = m_parts->current() == drill_part::table;
    m_tableBox->setVisible(isWide || isTable);
    m_side->setVisible(!isTable);
    m_summary->setVisible(isWide && isHigh && !m_summary->text().isEmpty());
    m_legend->setVisible(isHigh);
    m_limits->setVisible(isWide);
    m_badge->setVisible(isWide);
    m_headline->setFont(Theme::font(isWide && isHigh ? 1.5 : 1.1, QFont::DemiBold));
    m_progress->setFixedSize((isWide ? 12 : 3) * letter, letter / 2);
}

} // namespace halab::app
