// Creates the widgets of StoryPage and adapts their layout to the window's width.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/spinner.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/views/story/moment_table.h"
#include "gui/views/story/story_lanes.h"
#include "gui/views/story/story_page.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPainter>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollArea>
#include <QShortcut>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// Window widths in font heights. Below the first, the cards are stacked. Below the second, the selectors move to their
/// own row.
constexpr int wideFrom = 88, choiceFrom = 96;

QFrame* makeCard(QWidget* parent, const char* look = "true")
{
    auto* card = new QFrame(parent);
    card->setProperty("card", look);
    return card;
}

/// Returns a filled icon for "observed" or a hatched one for "concluded", matching the diagram.
QIcon kindIcon(bool isObserved)
{
    constexpr int side = 16, sharpness = 2;
    const auto& colors = Theme::instance().colors();
    QPixmap picture(side * sharpness, side * sharpness);
    picture.setDevicePixelRatio(sharpness);
    picture.fill(Qt::transparent);
    QPainter painter(&picture);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF box(1, 4, side - 2, side - 8);
    if (isObserved) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.text);
        painter.drawRoundedRect(box, 3, 3);
        return {picture};
    }
    QPen pen(colors.muted, 1.2);
    for (int i = 0; i < int((box.width() - 4) / 4); ++i) {
        const qreal x = box.left() + 2 + 4 * i;
        painter.setPen(QPen(colors.muted, 0.9));
        painter.drawLine(QPointF(x, box.bottom() - 1), QPointF(x + 3, box.top() + 1));
    }
    pen.setDashPattern({2, 1.5});
    painter.setPen(pen);
    painter.drawRoundedRect(box, 3, 3);
    return {picture};
}

} // namespace

StoryPage::StoryPage(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("storyPage"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeTopBar());
    m_secondBar = new QFrame(this);
    m_secondBar->setObjectName(QStringLiteral("topBar"));
    auto* second = new QHBoxLayout(m_secondBar);
    second->setContentsMargins(14, 6, 14, 6);
    column->addWidget(m_secondBar);

    m_stack = new QStackedWidget(this);
    m_scroll = new QScrollArea(m_stack);
    m_scroll->setWidgetResizable(true);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    auto* page = new QWidget(m_scroll);
    auto* cards = new QVBoxLayout(page);
    cards->setContentsMargins(16, 16, 16, 12);
    cards->setSpacing(12);
    cards->addWidget(makeAnswer(page));
    cards->addWidget(makeTimeCard(page));
    m_lower = new QHBoxLayout;
    m_lower->setSpacing(12);
    m_lower->addWidget(makeTableCard(page), 2);
    m_lower->addWidget(makeSideCards(page), 1);
    cards->addLayout(m_lower, 1);
    m_scroll->setWidget(page);
    m_stack->addWidget(makeNote());
    m_stack->addWidget(m_scroll);
    column->addWidget(m_stack, 1);
    column->addWidget(makeStatusBar());

    connect(m_groups, &QComboBox::currentIndexChanged, this, &StoryPage::showStory);
    connect(m_messages, &QComboBox::currentIndexChanged, this, &StoryPage::showExplanation);
    connect(m_lanes, &StoryLanes::chosenChanged, m_moments, &MomentTable::choose);
    connect(m_lanes, &StoryLanes::copyWanted, m_moments, &MomentTable::copyRow);
    connect(m_moments, &MomentTable::chosenChanged, this, &StoryPage::showMoment);
    connect(m_moments, &MomentTable::opened, this, &StoryPage::openMoment);
    connect(new QShortcut(Qt::Key_Escape, this, nullptr, nullptr, Qt::WidgetWithChildrenShortcut),
        &QShortcut::activated, this, &StoryPage::backWanted);
    connect(&Theme::instance(), &Theme::changed, this, &StoryPage::applyTheme);
    applyTheme();
}

QFrame* StoryPage::makeTopBar()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("topBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(14, 9, 14, 9);
    row->setSpacing(8);
    m_back = makeIconButton(bar, "storyBack", tr("Back"), QStringLiteral("Esc"));
    m_title = new ElidedLabel(bar);
    m_title->setFont(Theme::font(1.15, QFont::DemiBold));
    m_title->setText(tr("Why did two notifications come?"));
    m_copy = new QPushButton(tr("Copy as text"), bar);
    m_copy->setObjectName(QStringLiteral("storyCopy"));
    m_copy->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_theme = makeIconButton(bar, "storyTheme", tr("Light or dark"), QStringLiteral("Ctrl+T"));
    row->addWidget(m_back);
    row->addSpacing(4);
    row->addWidget(m_title);
    row->addSpacing(12);
    row->addWidget(makeChoice(), 2);
    row->addWidget(m_copy);
    row->addWidget(m_theme);
    m_topRow = row;
    connect(m_back, &QToolButton::clicked, this, &StoryPage::backWanted);
    connect(m_theme, &QToolButton::clicked, this, &StoryPage::themeWanted);
    connect(m_copy, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(text()); });
    return bar;
}

QWidget* StoryPage::makeChoice()
{
    m_choice = new QWidget(this);
    auto* row = new QHBoxLayout(m_choice);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    const auto box = [&](const QString& name, const char* objectName, int stretch) {
        auto* label = new QLabel(name, m_choice);
        label->setProperty("role", "muted");
        auto* combo = new ComboBox(m_choice);
        combo->setObjectName(QString::fromLatin1(objectName));
        combo->setAccessibleName(name);
        combo->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        combo->setMinimumContentsLength(12);
        combo->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        row->addWidget(label);
        row->addWidget(combo, stretch);
        return combo;
    };
    m_groups = box(tr("Group"), "storyGroups", 3);
    m_messages = box(tr("Notification"), "storyMessages", 2);
    return m_choice;
}

QFrame* StoryPage::makeAnswer(QWidget* parent)
{
    auto* card = makeCard(parent, "current");
    card->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(20, 14, 20, 14);
    column->setSpacing(6);
    m_answer = new WrapLabel(card);
    m_answer->setObjectName(QStringLiteral("storyAnswer"));
    m_answer->setFont(Theme::font(1.35, QFont::DemiBold));
    m_because = new WrapLabel(card);
    m_because->setProperty("role", "muted");
    m_because->setFont(Theme::font(1.05));
    for (auto* label : {m_answer, m_because})
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    column->addWidget(m_answer);
    column->addWidget(m_because);
    return card;
}

QFrame* StoryPage::makeTimeCard(QWidget* parent)
{
    auto* card = makeCard(parent);
    card->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(16, 10, 12, 8);
    column->setSpacing(6);
    auto* head = new QHBoxLayout;
    head->setSpacing(10);
    m_about = new QLabel(card);
    m_about->setProperty("role", "title");
    m_date = new ElidedLabel(card);
    m_date->setProperty("role", "muted");
    head->addWidget(m_about);
    head->addWidget(m_date, 1);
    const auto chip = [&](const QString& text, const QString& tip, const char* name) {
        auto* button = new QToolButton(card);
        button->setObjectName(QString::fromLatin1(name));
        button->setProperty("kind", "toggle");
        button->setText(text);
        button->setToolTip(tip);
        button->setCheckable(true);
        button->setChecked(true);
        button->setFocusPolicy(Qt::StrongFocus);
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        connect(button, &QToolButton::toggled, this, &StoryPage::showKinds);
        head->addWidget(button);
        return button;
    };
    m_observed = chip(tr("observed"), tr("Show or hide what a log says directly"), "storyObserved");
    m_concluded = chip(tr("concluded"),
        tr("Show or hide what HA Lab concludes from other lines, positions and missing entries"), "storyConcluded");
    column->addLayout(head);
    m_lanes = new StoryLanes(card);
    column->addWidget(m_lanes);
    return card;
}

QFrame* StoryPage::makeTableCard(QWidget* parent)
{
    auto* card = makeCard(parent);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(14, 10, 12, 12);
    column->setSpacing(6);
    auto* head = new QHBoxLayout;
    head->setSpacing(10);
    auto* title = new QLabel(tr("How we know"), card);
    title->setProperty("role", "title");
    m_files = new ElidedLabel(card);
    m_files->setProperty("role", "muted");
    m_addFile = new QPushButton(tr("Add a file…"), card);
    m_addFile->setObjectName(QStringLiteral("storyAddFile"));
    m_addFile->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(m_addFile, &QPushButton::clicked, this, [this] { chooseFiles(true); });
    head->addWidget(title);
    head->addWidget(m_files, 1);
    head->addWidget(m_addFile);
    column->addLayout(head);
    m_moments = new MomentTable(card);
    column->addWidget(m_moments, 1);
    m_line = new WrapLabel(card);
    m_line->setObjectName(QStringLiteral("storyLine"));
    m_line->setProperty("role", "code");
    m_line->setFont(Theme::mono(0.85));
    m_line->setTextInteractionFlags(Qt::TextSelectableByMouse);
    column->addWidget(m_line);
    return card;
}

QWidget* StoryPage::makeSideCards(QWidget* parent)
{
    auto* side = new QWidget(parent);
    auto* column = new QVBoxLayout(side);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(12);
    for (int i = 0; i < 4; ++i) {
        m_side << new CardWidget(side);
        column->addWidget(m_side.back());
    }
    connect(m_side.front(), &CardWidget::triggered, this, &StoryPage::play);
    column->addStretch(1);
    return side;
}

/// Creates the page shown instead of a story: a spinner, a message and a button for choosing files.
QWidget* StoryPage::makeNote()
{
    m_note = new QWidget(m_stack);
    auto* column = new QVBoxLayout(m_note);
    column->setContentsMargins(24, 24, 24, 24);
    column->setSpacing(12);
    m_spinner = new Spinner(m_note);
    m_noteText = new WrapLabel(m_note);
    m_noteText->setObjectName(QStringLiteral("storyNote"));
    m_noteText->setAlignment(Qt::AlignCenter);
    m_noteText->setFont(Theme::font(1.15));
    m_noteFiles = new QPushButton(tr("Choose files…"), m_note);
    m_noteFiles->setObjectName(QStringLiteral("storyChoose"));
    m_noteFiles->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(m_noteFiles, &QPushButton::clicked, this, [this] { chooseFiles(); });
    column->addStretch(1);
    column->addWidget(m_spinner, 0, Qt::AlignHCenter);
    column->addWidget(m_noteText);
    column->addWidget(m_noteFiles, 0, Qt::AlignHCenter);
    column->addStretch(1);
    return m_note;
}

void StoryPage::say(const QString& text, bool isBusy)
{
    m_noteText->setText(text);
    m_spinner->setVisible(isBusy);
    m_noteFiles->setVisible(!isBusy && !m_isLive);
    m_stack->setCurrentWidget(m_note);
    arrange();
}

QFrame* StoryPage::makeStatusBar()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("statusBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(14, 4, 14, 4);
    m_counts = new ElidedLabel(bar);
    m_promise = new ElidedLabel(bar);
    for (auto* label : {m_counts, m_promise})
        label->setProperty("role", "muted");
    m_promise->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    row->addWidget(m_counts, 1);
    row->addWidget(m_promise, 1);
    return bar;
}

void StoryPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

void StoryPage::arrange()
{
    const int letter = Theme::letter();
    const bool hasStory = m_stack->currentWidget() == m_scroll;
    const bool isWide = width() >= wideFrom * letter, isChoiceAbove = width() >= choiceFrom * letter;
    m_lower->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    auto* place = isChoiceAbove ? static_cast<QLayout*>(m_topRow) : m_secondBar->layout();
    if (place->indexOf(m_choice) < 0) {
        if (isChoiceAbove)
            m_topRow->insertWidget(m_topRow->indexOf(m_copy), m_choice, 2);
        else
            place->addWidget(m_choice);
    }
    m_choice->setVisible(hasStory);
    m_secondBar->setVisible(hasStory && !isChoiceAbove);
    m_copy->setVisible(hasStory);
}

void StoryPage::applyTheme()
{
    const auto& color = Theme::instance().colors().text;
    m_back->setIcon(symbolIcon(Symbol::Back, color));
    m_theme->setIcon(symbolIcon(Symbol::Theme, color));
    m_observed->setIcon(kindIcon(true));
    m_concluded->setIcon(kindIcon(false));
    arrange();
}

} // namespace halab::app
