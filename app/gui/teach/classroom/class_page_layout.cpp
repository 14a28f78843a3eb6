// Creates, lays out and connects the widgets of ClassPage.

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/page_stack.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/classroom/answer_card.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/teach/classroom/page_notice.h"
#include "gui/teach/classroom/plan_strip.h"
#include "gui/teach/classroom/seat_grid.h"
#include "gui/teach/classroom/seat_panel.h"
#include "gui/teach/classroom/seat_table.h"
#include "gui/teach/classroom/seat_watch.h"
#include "gui/teach/classroom/step_spread.h"
#include "gui/teach/classroom/wall_view.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

constexpr int panelLetters = 26;

} // namespace

ClassPage::ClassPage(ClassDesk& desk, QWidget* parent)
    : QWidget(parent)
    , m_desk(desk)
{
    setObjectName(QStringLiteral("classPage"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeTopBar());
    auto* row = new QHBoxLayout;
    row->setSpacing(0);
    m_stack = new PageStack(this);
    m_stack->addWidget(makeSeats());
    m_watch = new SeatWatch(m_stack);
    m_stack->addWidget(m_watch);
    row->addWidget(m_stack, 1);
    m_side = new QScrollArea(this);
    m_side->setWidgetResizable(true);
    m_side->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_side->setFocusPolicy(Qt::NoFocus);
    m_panel = new SeatPanel(desk.lessons(), m_side);
    m_side->setWidget(m_panel);
    row->addWidget(m_side);
    column->addLayout(row, 1);
    column->addWidget(makeFoot());

    connect(&desk, &ClassDesk::opened, this, &ClassPage::beginClass);
    connect(&desk, &ClassDesk::closed, this, &ClassPage::closeWall);
    connect(&desk, &ClassDesk::copyFailed, this, [this](const Error& error) {
        tell(this, tr("Could not save the results: %1").arg(shownText(error.toString())));
    });
    connect(&desk, &ClassDesk::lessonChanged, this, &ClassPage::showLesson);
    connect(&desk, &ClassDesk::changed, this, &ClassPage::refresh);
    connectSeats();
    connectPanel();
    connect(m_answered, &AnswerCard::explanationWanted, this, [this](const QString& text) {
        auto& roster = m_desk.roster();
        roster.send(
            roster.numbers(), {.kind = classroom::Order::Kind::Explanation, .text = text.toStdString(), .task = {}});
    });
    connect(&Theme::instance(), &Theme::changed, this, &ClassPage::applyTheme);
    applyTheme();
}

/// Connects the card grid and the table, which show the same seats and share their selection.
void ClassPage::connectSeats()
{
    connect(m_grid, &SeatGrid::chosenChanged, this, [this] {
        m_table->choose(m_grid->chosen());
        showPanel();
    });
    connect(m_table, &SeatTable::chosenChanged, m_grid, &SeatGrid::choose);
    connect(m_grid, &SeatGrid::moveWanted, this, [this](int seat, int other) {
        m_order.move(seat, other);
        refresh();
    });
    constexpr int around = 12;
    connect(m_grid, &SeatGrid::cardReached, this,
        [this](QWidget* card) { m_scroll->ensureWidgetVisible(card, around, around); });
    connect(m_table, &SeatTable::rowReached, this, [this](const QRect& row) {
        const auto at = m_table->mapTo(m_scroll->widget(), row.center());
        m_scroll->ensureVisible(at.x(), at.y(), 0, row.height());
    });
    connect(m_watch, &SeatWatch::closeWanted, this, [this] { look(0); });
}

void ClassPage::connectPanel()
{
    connect(m_panel, &SeatPanel::hintWanted, this, [this](const QList<int>& seats, const QString& text) {
        m_desk.roster().send(
            seatsOf(seats), {.kind = classroom::Order::Kind::Hint, .text = text.toStdString(), .task = {}});
        refresh();
    });
    connect(m_panel, &SeatPanel::stepWanted, this, [this](const QList<int>& seats, int step) {
        auto task = m_desk.roster().task();
        task.step = step;
        m_desk.roster().send(seatsOf(seats), {.kind = classroom::Order::Kind::Task, .text = {}, .task = task});
    });
    connect(m_panel, &SeatPanel::freezeWanted, this, [this](const QList<int>& seats, bool on) {
        m_desk.roster().freeze(seatsOf(seats), on);
        refresh();
    });
    connect(m_panel, &SeatPanel::removeWanted, this, [this](int seat) {
        m_desk.roster().remove(seat);
        m_grid->choose({});
        refresh();
    });
    connect(m_panel, &SeatPanel::watchWanted, this, &ClassPage::look);
}

QFrame* ClassPage::makeTopBar()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("topBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(14, 9, 14, 9);
    row->setSpacing(8);
    m_back = makeIconButton(bar, "classBack", tr("Back"), QStringLiteral("Esc"));
    auto* title = new QLabel(tr("Your class"), bar);
    title->setFont(Theme::font(1.15, QFont::DemiBold));
    m_exercise = new ElidedLabel(bar);
    m_exercise->setProperty("role", "muted");
    m_clock = new QLabel(bar);
    m_clock->setFont(Theme::mono(1.5));
    m_next = new QPushButton(tr("Next exercise…"), bar);
    m_next->setObjectName(QStringLiteral("nextExercise"));
    m_next->setToolTip(tr("Open another exercise for the whole class. Results so far are kept."));
    m_freeze = new QPushButton(tr("Pause all"), bar);
    m_freeze->setObjectName(QStringLiteral("freezeAll"));
    m_freeze->setToolTip(tr("Pause the labs of all students"));
    m_save = new QPushButton(tr("Save…"), bar);
    m_save->setObjectName(QStringLiteral("saveResults"));
    m_save->setToolTip(tr("Save a spreadsheet (Ctrl+S), or the certificates"));
    m_close = new QPushButton(tr("Close the class"), bar);
    m_close->setObjectName(QStringLiteral("closeClass"));
    m_theme = makeIconButton(bar, "classTheme", tr("Light or dark"), QStringLiteral("Ctrl+T"));
    row->addWidget(m_back);
    row->addSpacing(4);
    row->addWidget(title);
    row->addWidget(m_exercise, 1);
    row->addWidget(m_clock);
    row->addStretch(1);
    for (auto* button : {m_next, m_freeze, m_save, m_close})
        row->addWidget(button);
    row->addWidget(m_theme);
    connect(m_back, &QToolButton::clicked, this, &ClassPage::backWanted);
    connect(m_theme, &QToolButton::clicked, this, &ClassPage::themeWanted);
    connect(m_next, &QPushButton::clicked, this, &ClassPage::exerciseWanted);
    connect(m_freeze, &QPushButton::clicked, this, &ClassPage::freezeAll);
    connect(m_save, &QPushButton::clicked, this, &ClassPage::offerToSave);
    connect(m_close, &QPushButton::clicked, this, &ClassPage::closeWanted);
    return bar;
}

QFrame* ClassPage::makeInvitation()
{
    auto* card = new QFrame(this);
    card->setProperty("card", "soft");
    auto* row = new QHBoxLayout(card);
    row->setContentsMargins(16, 8, 16, 8);
    row->setSpacing(16);
    m_invitation = new WrapLabel(card);
    m_invitation->setObjectName(QStringLiteral("invitation"));
    m_invitation->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_code = new QLabel(card);
    m_code->setObjectName(QStringLiteral("classCode"));
    auto font = Theme::mono(1.5);
    font.setBold(true);
    m_code->setFont(font);
    m_code->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* wall = new QPushButton(tr("Show on the wall"), card);
    wall->setObjectName(QStringLiteral("showWall"));
    wall->setToolTip(tr("Show address, code, exercise and time on the projector, without names and answers (F5)"));
    connect(wall, &QPushButton::clicked, this, &ClassPage::toggleWall);
    row->addWidget(m_invitation, 1);
    row->addWidget(m_code);
    row->addWidget(wall);
    return card;
}

QFrame* ClassPage::makeChangeNotice()
{
    m_changed = new QFrame(this);
    m_changed->setProperty("card", "warning");
    m_changed->hide();
    auto* row = new QHBoxLayout(m_changed);
    row->setContentsMargins(16, 8, 16, 8);
    row->setSpacing(16);
    auto* text = new WrapLabel(m_changed);
    text->setText(tr("You changed the files of this exercise. The students still have the earlier version."));
    auto* send = new QPushButton(tr("Send it again…"), m_changed);
    send->setObjectName(QStringLiteral("sendAgain"));
    connect(send, &QPushButton::clicked, this, &ClassPage::sendingWanted);
    row->addWidget(text, 1);
    row->addWidget(send);
    return m_changed;
}

void ClassPage::addChips(QVBoxLayout& column)
{
    const auto makeChip = [this] {
        auto* chip = new QToolButton(this);
        chip->setProperty("kind", "toggle");
        chip->setCheckable(true);
        chip->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        chip->setFocusPolicy(Qt::StrongFocus);
        return chip;
    };
    auto* chips = new QHBoxLayout;
    chips->setSpacing(8);
    for (int i = 0; i < 3; ++i) {
        auto* chip = makeChip();
        connect(chip, &QToolButton::clicked, this, [this, i] { setFilter(Filter(i)); });
        chips->addWidget(chip);
        m_filters << chip;
    }
    chips->addStretch(1);
    m_asTable = makeChip();
    m_asTable->setObjectName(QStringLiteral("seatsAsTable"));
    m_asTable->setText(tr("Table"));
    m_asTable->setToolTip(tr("Show the seats as a table that you can sort (Ctrl+L)"));
    connect(m_asTable, &QToolButton::clicked, this, &ClassPage::toggleTable);
    chips->addWidget(m_asTable);
    column.addLayout(chips);
}

QWidget* ClassPage::makeSeats()
{
    auto* scroll = m_scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    auto* page = new QWidget(scroll);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(16, 14, 16, 14);
    column->setSpacing(12);
    column->addWidget(makeInvitation());
    m_pageNotice = new PageNotice(page);
    connect(m_pageNotice, &PageNotice::named, this, [this] {
        m_desk.findPage();
        showInvitation();
    });
    column->addWidget(m_pageNotice);
    column->addWidget(makeChangeNotice());
    auto* plan = new PlanStrip(m_desk, page);
    connect(plan, &PlanStrip::nextWanted, this, &ClassPage::nextWanted);
    connect(plan, &PlanStrip::planWanted, this, &ClassPage::planWanted);
    column->addWidget(plan);
    addChips(*column);
    m_spread = new StepSpread(page);
    column->addWidget(m_spread);
    m_grid = new SeatGrid(page);
    column->addWidget(m_grid);
    m_table = new SeatTable(page);
    column->addWidget(m_table);
    m_empty = new QLabel(page);
    m_empty->setObjectName(QStringLiteral("noSeats"));
    m_empty->setProperty("role", "muted");
    m_empty->setFont(Theme::font(1.2));
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setMinimumHeight(8 * Theme::letter());
    column->addWidget(m_empty);
    auto* answers = new QHBoxLayout;
    answers->setSpacing(10);
    m_predicted = new AnswerCard(tr("Predictions"), true, page);
    m_answered = new AnswerCard(tr("Answers"), false, page);
    answers->addWidget(m_predicted, 3);
    answers->addWidget(m_answered, 4);
    column->addLayout(answers);
    column->addStretch(1);
    scroll->setWidget(page);
    return scroll;
}

QFrame* ClassPage::makeFoot()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("statusBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(14, 4, 14, 4);
    m_status = new ElidedLabel(bar);
    m_status->setObjectName(QStringLiteral("classStatus"));
    auto* about = new ElidedLabel(bar);
    about->setText(tr("Stuck: no check has passed for 3 minutes, and there is nothing to wait for"));
    for (auto* label : {m_status, about})
        label->setProperty("role", "muted");
    row->addWidget(m_status, 1);
    row->addWidget(about);
    return bar;
}

void ClassPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    m_side->setFixedWidth(std::min(panelLetters * Theme::letter(), width() * 2 / 5));
}

} // namespace halab::app
