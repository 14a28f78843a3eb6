// Creates, lays out and connects the widgets of ClassPage.

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/page_stack.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/teach/classroom/answer_card.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/teach/classroom/plan/plan_strip.h"
#include "gui/teach/classroom/seats/seat_grid.h"
#include "gui/teach/classroom/seats/seat_panel.h"
#include "gui/teach/classroom/seats/seat_table.h"
#include "gui/teach/classroom/seats/seat_watch.h"
#include "gui/teach/classroom/seats/step_distribution_bar.h"
#include "gui/teach/classroom/seats/wall_view.h"
#include "gui/teach/classroom/vote_card.h"
#include "gui/teach/classroom/web_build_notice.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QShortcut>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

constexpr int sidePanelWidthInChars = 26;

} // namespace

ClassPage::ClassPage(ClassHost& classHost, QWidget* parent)
    : QWidget(parent)
    , m_classHost(classHost)
{
    setObjectName(QStringLiteral("classPage"));
    auto* column = makeTightColumn(this);
    column->addWidget(makeTopBar());
    auto* row = new QHBoxLayout;
    row->setSpacing(0);
    m_stack = new PageStack(this);
    m_stack->addWidget(makeSeats());
    m_watch = new SeatWatch(m_stack);
    m_stack->addWidget(m_watch);
    row->addWidget(m_stack, 1);
    m_sideScrollArea = makeVerticalScrollArea(this);
    m_panel = new SeatPanel(classHost.lessons(), m_sideScrollArea);
    m_sideScrollArea->setWidget(m_panel);
    row->addWidget(m_sideScrollArea);
    column->addLayout(row, 1);
    column->addWidget(makeFooter());

    connect(&classHost, &ClassHost::opened, this, &ClassPage::beginClass);
    connect(&classHost, &ClassHost::closed, this, &ClassPage::closeWall);
    connect(&classHost, &ClassHost::lessonChanged, this, &ClassPage::showLesson);
    connect(&classHost, &ClassHost::changed, this, &ClassPage::refresh);
    connectSeats();
    connectPanel();
    connect(m_answersCard, &AnswerCard::explanationRequested, this, [this](const QString& text) {
        if (!m_classHost.isOpen())
            return;
        auto& roster = m_classHost.roster();
        roster.send(roster.seatNumbers(),
            {.kind = classroom::TeacherCommand::Kind::Explanation, .text = text.toStdString(), .task = {}});
    });
    connect(&Theme::instance(), &Theme::changed, this, &ClassPage::applyTheme);
    applyTheme();
}

/// Connects the signals of the two views of the students, the card grid and the table. Keeps the same students selected
/// in both.
void ClassPage::connectSeats()
{
    connect(m_grid, &SeatGrid::selectedSeatsChanged, this, [this] {
        m_table->selectSeats(m_grid->selectedSeats());
        showPanel();
    });
    connect(m_table, &SeatTable::selectedSeatsChanged, m_grid, &SeatGrid::selectSeats);
    connect(m_grid, &SeatGrid::moveRequested, this, [this](int seat, int other) {
        const auto from = m_seatOrder.indexOf(seat), to = m_seatOrder.indexOf(other);
        if (from >= 0 && to >= 0)
            m_seatOrder.move(from, to);
        refresh();
    });
    constexpr int scrollMargin = 12;
    connect(m_grid, &SeatGrid::scrollToCardRequested, this,
        [this](QWidget* card) { m_scroll->ensureWidgetVisible(card, scrollMargin, scrollMargin); });
    connect(m_table, &SeatTable::scrollToRowRequested, this, [this](const QRect& row) {
        const auto at = m_table->mapTo(m_scroll->widget(), row.center());
        m_scroll->ensureVisible(at.x(), at.y(), 0, row.height());
    });
    connect(m_watch, &SeatWatch::closeRequested, this, [this] { watchSeat(0); });
}

void ClassPage::connectPanel()
{
    connect(m_panel, &SeatPanel::hintRequested, this, [this](const QList<int>& seats, const QString& text) {
        m_classHost.roster().send(toSeatVector(seats),
            {.kind = classroom::TeacherCommand::Kind::Hint, .text = text.toStdString(), .task = {}});
        refresh();
    });
    connect(m_panel, &SeatPanel::stepRequested, this, [this](const QList<int>& seats, int step) {
        auto task = m_classHost.roster().task();
        task.step = step;
        m_classHost.roster().send(
            toSeatVector(seats), {.kind = classroom::TeacherCommand::Kind::OpenTask, .text = {}, .task = task});
    });
    connect(m_panel, &SeatPanel::freezeRequested, this, [this](const QList<int>& seats, bool on) {
        m_classHost.roster().freeze(toSeatVector(seats), on);
        refresh();
    });
    connect(m_panel, &SeatPanel::removeRequested, this, [this](int seat) {
        m_classHost.roster().remove(seat);
        m_grid->selectSeats({});
        refresh();
    });
    connect(m_panel, &SeatPanel::watchRequested, this, &ClassPage::watchSeat);
}

QFrame* ClassPage::makeTopBar()
{
    auto [bar, row] = makePageBar(this, "topBar", {14, 9, 14, 9});
    row->setSpacing(8);
    m_back = makeIconButton(bar, "classBack", tr("Back"), QStringLiteral("Esc"));
    auto* title = new QLabel(tr("Your class"), bar);
    title->setFont(Theme::font(1.15, QFont::DemiBold));
    m_exercise = new ElidedLabel(bar);
    m_exercise->setProperty("role", "muted");
    m_clock = new QLabel(bar);
    m_clock->setFont(Theme::mono(1.5));
    auto* nextExerciseButton = makePushButton(bar, "nextExercise", tr("Next exercise…"));
    nextExerciseButton->setToolTip(tr("Open another exercise for the whole class. Results so far are kept."));
    m_freeze = makePushButton(bar, "freezeAll", tr("Pause all"));
    m_freeze->setToolTip(tr("Pause the labs of all students"));
    m_save = makePushButton(bar, "saveResults", tr("Save…"));
    m_save->setToolTip(tr("Save a spreadsheet (Ctrl+S), or the certificates"));
    auto* closeButton = makePushButton(bar, "closeClass", tr("Close the class"));
    m_theme = makeIconButton(bar, "classTheme", tr("Light or dark"), QStringLiteral("Ctrl+T"));
    row->addWidget(m_back);
    row->addSpacing(4);
    row->addWidget(title);
    row->addWidget(m_exercise, 1);
    row->addWidget(m_clock);
    row->addStretch(1);
    for (auto* button : {nextExerciseButton, m_freeze, m_save, closeButton})
        row->addWidget(button);
    row->addWidget(m_theme);
    connect(m_back, &QToolButton::clicked, this, &ClassPage::backRequested);
    connect(m_theme, &QToolButton::clicked, this, &ClassPage::themeToggleRequested);
    connect(nextExerciseButton, &QPushButton::clicked, this, &ClassPage::changeExerciseRequested);
    connect(m_freeze, &QPushButton::clicked, this, &ClassPage::toggleFreezeAll);
    connect(m_save, &QPushButton::clicked, this, &ClassPage::showSaveMenu);
    connect(closeButton, &QPushButton::clicked, this, &ClassPage::closeRequested);
    return bar;
}

QFrame* ClassPage::makeInvitation()
{
    auto* card = makeCardBox(this, "soft");
    auto* row = new QHBoxLayout(card);
    row->setContentsMargins(16, 8, 16, 8);
    row->setSpacing(16);
    m_invitation = makeSelectableLabel({}, card);
    m_invitation->setObjectName(QStringLiteral("invitation"));
    m_joinCode = new QLabel(card);
    m_joinCode->setObjectName(QStringLiteral("classCode"));
    auto font = Theme::mono(1.5);
    font.setBold(true);
    m_joinCode->setFont(font);
    m_joinCode->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* wall = makePushButton(card, "showWall", tr("Show on the wall"));
    wall->setToolTip(tr("Show address, code, exercise and time on the projector, without names and answers (F5)"));
    connect(wall, &QPushButton::clicked, this, &ClassPage::toggleWall);
    row->addWidget(m_invitation, 1);
    row->addWidget(m_joinCode);
    row->addWidget(wall);
    return card;
}

QFrame* ClassPage::makeChangeNotice()
{
    m_labChangedNotice = makeCardBox(this, "warning");
    m_labChangedNotice->hide();
    auto* row = new QHBoxLayout(m_labChangedNotice);
    row->setContentsMargins(16, 8, 16, 8);
    row->setSpacing(16);
    auto* text =
        makePlainLabel(tr("You changed the files of this exercise. The students still have the earlier version."), "",
            m_labChangedNotice);
    auto* send = makePushButton(m_labChangedNotice, "sendAgain", tr("Send it again…"));
    connect(send, &QPushButton::clicked, this, &ClassPage::resendRequested);
    row->addWidget(text, 1);
    row->addWidget(send);
    return m_labChangedNotice;
}

void ClassPage::addFilterButtons(QVBoxLayout& column)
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
    connect(new QShortcut(Qt::CTRL | Qt::Key_L, this), &QShortcut::activated, this, &ClassPage::toggleTable);
    chips->addWidget(m_asTable);
    column.addLayout(chips);
}

QWidget* ClassPage::makeSeats()
{
    auto* scroll = m_scroll = makeVerticalScrollArea(this);
    auto* page = new QWidget(scroll);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(16, 14, 16, 14);
    column->setSpacing(12);
    column->addWidget(makeInvitation());
    m_pageNotice = new WebBuildNotice(page);
    connect(m_pageNotice, &WebBuildNotice::folderChanged, this, [this] {
        m_classHost.locateWebBuild();
        showInvitation();
    });
    column->addWidget(m_pageNotice);
    column->addWidget(makeChangeNotice());
    auto* plan = new PlanStrip(m_classHost, page);
    connect(plan, &PlanStrip::nextPlanItemRequested, this, &ClassPage::nextPlanItemRequested);
    connect(plan, &PlanStrip::editPlanRequested, this, &ClassPage::editPlanRequested);
    connect(plan, &PlanStrip::presentRequested, this, &ClassPage::presentRequested);
    column->addWidget(plan);
    addFilterButtons(*column);
    m_stepDistribution = new StepDistributionBar(page);
    column->addWidget(m_stepDistribution);
    m_grid = new SeatGrid(page);
    column->addWidget(m_grid);
    m_table = new SeatTable(page);
    column->addWidget(m_table);
    m_emptyLabel = new QLabel(page);
    m_emptyLabel->setObjectName(QStringLiteral("noSeats"));
    m_emptyLabel->setProperty("role", "muted");
    m_emptyLabel->setFont(Theme::font(1.2));
    m_emptyLabel->setAlignment(Qt::AlignCenter);
    m_emptyLabel->setMinimumHeight(8 * Theme::letter());
    column->addWidget(m_emptyLabel);
    auto* answers = new QHBoxLayout;
    answers->setSpacing(10);
    m_predictionsCard = new AnswerCard(tr("Predictions"), true, page);
    m_answersCard = new AnswerCard(tr("Answers"), false, page);
    answers->addWidget(m_predictionsCard, 3);
    answers->addWidget(m_answersCard, 4);
    m_voteCard = new VoteCard(page);
    answers->addWidget(m_voteCard, 4);
    column->addLayout(answers);
    column->addStretch(1);
    scroll->setWidget(page);
    return scroll;
}

QFrame* ClassPage::makeFooter()
{
    auto [bar, row] = makePageBar(this, "statusBar", {14, 4, 14, 4});
    m_status = new ElidedLabel(bar);
    m_status->setObjectName(QStringLiteral("classStatus"));
    auto* legend = new ElidedLabel(bar);
    legend->setText(tr("Stuck: no check has passed for 3 minutes, and there is nothing to wait for"));
    for (auto* label : {m_status, legend})
        label->setProperty("role", "muted");
    row->addWidget(m_status, 1);
    row->addWidget(legend);
    return bar;
}

void ClassPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    m_sideScrollArea->setFixedWidth(std::min(sidePanelWidthInChars * Theme::letter(), width() * 2 / 5));
}

} // namespace halab::app
