// Creates the widgets of StoryPage and adapts their layout to the window's width.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/spinner.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/views/story/moment_table.h"
#include "gui/views/story/story_lanes.h"
#include "gui/views/story/story_page.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QPainter>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollArea>
#include <QShortcut>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

namespace {

/// Page widths in font heights. Below sideBySideCardsWidthMin, the cards are stacked. Below inlineSelectorsWidthMin,
/// the selectors move to their own row.
constexpr int sideBySideCardsWidthMin = 88, inlineSelectorsWidthMin = 96;

/// Returns a filled icon for directly observed events, or a dashed icon for inferred events. The timeline diagram uses
/// the same styles.
QIcon kindIcon(bool isObserved)
{
    constexpr int side = 16, pixelRatio = 2;
    const auto& colors = Theme::instance().colors();
    QPixmap pixmap(side * pixelRatio, side * pixelRatio);
    pixmap.setDevicePixelRatio(pixelRatio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF box(1, 4, side - 2, side - 8);
    if (isObserved) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.text);
        painter.drawRoundedRect(box, 3, 3);
        return {pixmap};
    }
    QPen pen(colors.muted, 1.2);
    pen.setDashPattern({2, 1.5});
    painter.setPen(pen);
    painter.drawRoundedRect(box, 3, 3);
    return {pixmap};
}

} // namespace

StoryPage::StoryPage(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("storyPage"));
    auto* column = makeTightColumn(this);
    column->addWidget(makeTopBar());
    m_secondBar = new QFrame(this);
    m_secondBar->setObjectName(QStringLiteral("topBar"));
    auto* secondRow = new QHBoxLayout(m_secondBar);
    secondRow->setContentsMargins(14, 6, 14, 6);
    column->addWidget(m_secondBar);

    m_stack = new QStackedWidget(this);
    m_scroll = makeVerticalScrollArea(m_stack);
    auto* page = new QWidget(m_scroll);
    auto* cards = new QVBoxLayout(page);
    cards->setContentsMargins(16, 16, 16, 12);
    cards->setSpacing(12);
    cards->addWidget(makeAnswerCard(page));
    cards->addWidget(makeTimelineCard(page));
    m_lowerLayout = new QHBoxLayout;
    m_lowerLayout->setSpacing(12);
    m_lowerLayout->addWidget(makeTableCard(page), 2);
    m_lowerLayout->addWidget(makeSideCards(page), 1);
    cards->addLayout(m_lowerLayout, 1);
    m_scroll->setWidget(page);
    m_stack->addWidget(makePlaceholder());
    m_stack->addWidget(m_scroll);
    column->addWidget(m_stack, 1);
    column->addWidget(makeStatusBar());

    connect(m_groupSelector, &QComboBox::currentIndexChanged, this, &StoryPage::showStory);
    connect(m_notificationSelector, &QComboBox::currentIndexChanged, this, &StoryPage::showExplanation);
    connect(m_lanes, &StoryLanes::selectedMomentChanged, m_momentTable, &MomentTable::selectMoment);
    connect(m_lanes, &StoryLanes::copyRequested, m_momentTable, &MomentTable::copyCurrentRow);
    connect(m_momentTable, &MomentTable::selectedMomentChanged, this, &StoryPage::showMoment);
    connect(m_momentTable, &MomentTable::momentActivated, this, &StoryPage::openMomentInLab);
    connect(new QShortcut(Qt::Key_Escape, this, nullptr, nullptr, Qt::WidgetWithChildrenShortcut),
        &QShortcut::activated, this, &StoryPage::backRequested);
    connect(&Theme::instance(), &Theme::changed, this, &StoryPage::applyTheme);
    applyTheme();
}

void StoryPage::embedInPane()
{
    m_isEmbedded = true;
    m_title->parentWidget()->hide();
    m_statusNoteLabel->parentWidget()->hide();
    m_scopeLabel->hide();
    m_date->hide();
    m_answer->setFont(Theme::font(1.1, QFont::DemiBold));
    m_answer->parentWidget()->layout()->setContentsMargins(14, 8, 14, 8);
    m_scroll->widget()->layout()->setContentsMargins(10, 4, 10, 10);
    m_addFile->parentWidget()->layout()->itemAt(0)->layout()->addWidget(m_copyButton);
    for (auto* label : m_selectors->findChildren<QLabel*>())
        label->hide();
    static_cast<QBoxLayout*>(m_scroll->widget()->layout())->insertWidget(0, m_selectors);
}

QFrame* StoryPage::makeTopBar()
{
    auto [bar, row] = makePageBar(this, "topBar", {14, 9, 14, 9});
    row->setSpacing(8);
    m_backButton = makeIconButton(bar, "storyBack", tr("Back"), QStringLiteral("Esc"));
    m_title = new ElidedLabel(bar);
    m_title->setFont(Theme::font(1.15, QFont::DemiBold));
    m_title->setText(tr("Why did two notifications come?"));
    m_copyButton = makePushButton(bar, "storyCopy", tr("Copy as text"));
    m_copyButton->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_themeButton = makeIconButton(bar, "storyTheme", tr("Light or dark"), QStringLiteral("Ctrl+T"));
    row->addWidget(m_backButton);
    row->addSpacing(4);
    row->addWidget(m_title);
    row->addSpacing(12);
    row->addWidget(makeSelectors(), 2);
    row->addWidget(m_copyButton);
    row->addWidget(m_themeButton);
    m_topRow = row;
    connect(m_backButton, &QToolButton::clicked, this, &StoryPage::backRequested);
    connect(m_themeButton, &QToolButton::clicked, this, &StoryPage::themeToggleRequested);
    connect(m_copyButton, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(text()); });
    return bar;
}

QWidget* StoryPage::makeSelectors()
{
    m_selectors = new QWidget(this);
    auto* row = new QHBoxLayout(m_selectors);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    const auto addComboBox = [&](const QString& name, const char* objectName, int stretch) {
        auto* label = makeLineLabel(name, "muted", m_selectors);
        auto* combo = new ComboBox(m_selectors);
        combo->setObjectName(QString::fromLatin1(objectName));
        combo->setAccessibleName(name);
        combo->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        combo->setMinimumContentsLength(12);
        combo->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        row->addWidget(label);
        row->addWidget(combo, stretch);
        return combo;
    };
    m_groupSelector = addComboBox(tr("Group"), "storyGroups", 3);
    m_notificationSelector = addComboBox(tr("Notification"), "storyMessages", 2);
    return m_selectors;
}

QFrame* StoryPage::makeAnswerCard(QWidget* parent)
{
    auto* card = makeCardBox(parent, "current");
    card->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(20, 14, 20, 14);
    column->setSpacing(6);
    m_answer = new WrapLabel(card);
    m_answer->setObjectName(QStringLiteral("storyAnswer"));
    m_answer->setFont(Theme::font(1.35, QFont::DemiBold));
    m_reasonLabel = makePlainLabel({}, "muted", card);
    m_reasonLabel->setFont(Theme::font(1.05));
    for (auto* label : {m_answer, m_reasonLabel})
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    column->addWidget(m_answer);
    column->addWidget(m_reasonLabel);
    return card;
}

QFrame* StoryPage::makeTimelineCard(QWidget* parent)
{
    auto* card = makeCardBox(parent);
    card->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(16, 10, 12, 8);
    column->setSpacing(6);
    auto* header = new QHBoxLayout;
    header->setSpacing(10);
    m_scopeLabel = makeLineLabel({}, "title", card);
    m_date = new ElidedLabel(card);
    m_date->setProperty("role", "muted");
    header->addWidget(m_scopeLabel);
    header->addWidget(m_date, 1);
    const auto addToggle = [&](const QString& text, const QString& tip, const char* name) {
        auto* button = new QToolButton(card);
        button->setObjectName(QString::fromLatin1(name));
        button->setProperty("kind", "toggle");
        button->setText(text);
        button->setToolTip(tip);
        button->setCheckable(true);
        button->setChecked(true);
        button->setFocusPolicy(Qt::StrongFocus);
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        connect(button, &QToolButton::toggled, this, &StoryPage::applyKindFilter);
        header->addWidget(button);
        return button;
    };
    m_observedToggle = addToggle(tr("observed"), tr("Show or hide what a log says directly"), "storyObserved");
    m_concludedToggle = addToggle(tr("concluded"),
        tr("Show or hide what HA Lab concludes from other lines, positions and missing entries"), "storyConcluded");
    column->addLayout(header);
    m_lanes = new StoryLanes(card);
    column->addWidget(m_lanes);
    card->installEventFilter(this);
    return card;
}

QFrame* StoryPage::makeTableCard(QWidget* parent)
{
    auto* card = makeCardBox(parent);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(14, 10, 12, 12);
    column->setSpacing(6);
    auto* header = new QHBoxLayout;
    header->setSpacing(10);
    auto* title = makeLineLabel(tr("How we know"), "title", card);
    m_fileNamesLabel = new ElidedLabel(card);
    m_fileNamesLabel->setProperty("role", "muted");
    m_addFile = makePushButton(card, "storyAddFile", tr("Add a file…"));
    m_addFile->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(m_addFile, &QPushButton::clicked, this, [this] { chooseFiles(true); });
    header->addWidget(title);
    header->addWidget(m_fileNamesLabel, 1);
    header->addWidget(m_addFile);
    column->addLayout(header);
    m_momentTable = new MomentTable(card);
    column->addWidget(m_momentTable, 1);
    m_logLineLabel = makePlainLabel({}, "code", card);
    m_logLineLabel->setObjectName(QStringLiteral("storyLine"));
    m_logLineLabel->setFont(Theme::mono(0.85));
    m_logLineLabel->setTextInteractionFlags(Qt::TextSelectableByMouse);
    column->addWidget(m_logLineLabel);
    return card;
}

QWidget* StoryPage::makeSideCards(QWidget* parent)
{
    auto* side = new QWidget(parent);
    auto* column = new QVBoxLayout(side);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(12);
    for (int i = 0; i < 4; ++i) {
        m_sideCards << new CardWidget(side);
        column->addWidget(m_sideCards.back());
    }
    connect(m_sideCards.front(), &CardWidget::triggered, this, &StoryPage::requestReplay);
    column->addStretch(1);
    return side;
}

/// Creates the page shown while there is no log analysis to display. It has a spinner, a message and a button for
/// choosing files.
QWidget* StoryPage::makePlaceholder()
{
    m_placeholder = new QWidget(m_stack);
    auto* column = new QVBoxLayout(m_placeholder);
    column->setContentsMargins(24, 24, 24, 24);
    column->setSpacing(12);
    m_spinner = new Spinner(m_placeholder);
    m_placeholderText = new WrapLabel(m_placeholder);
    m_placeholderText->setObjectName(QStringLiteral("storyNote"));
    m_placeholderText->setAlignment(Qt::AlignCenter);
    m_placeholderText->setFont(Theme::font(1.15));
    m_chooseFilesButton = makePushButton(m_placeholder, "storyChoose", tr("Choose files…"));
    m_chooseFilesButton->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(m_chooseFilesButton, &QPushButton::clicked, this, [this] { chooseFiles(); });
    column->addStretch(1);
    column->addWidget(m_spinner, 0, Qt::AlignHCenter);
    column->addWidget(m_placeholderText);
    column->addWidget(m_chooseFilesButton, 0, Qt::AlignHCenter);
    column->addStretch(1);
    return m_placeholder;
}

void StoryPage::showPlaceholder(const QString& text, bool isBusy)
{
    m_placeholderText->setText(text);
    m_spinner->setVisible(isBusy);
    m_chooseFilesButton->setVisible(!isBusy && !isFromLab());
    m_stack->setCurrentWidget(m_placeholder);
    updateLayout();
}

QFrame* StoryPage::makeStatusBar()
{
    auto [bar, row] = makePageBar(this, "statusBar", {14, 4, 14, 4});
    m_momentCountsLabel = new ElidedLabel(bar);
    m_statusNoteLabel = new ElidedLabel(bar);
    for (auto* label : {m_momentCountsLabel, m_statusNoteLabel})
        label->setProperty("role", "muted");
    m_statusNoteLabel->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    row->addWidget(m_momentCountsLabel, 1);
    row->addWidget(m_statusNoteLabel, 1);
    return bar;
}

void StoryPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateLayout();
}

/// Follows the card of the diagram.
bool StoryPage::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Move || event->type() == QEvent::Resize) {
        const auto* card = static_cast<QWidget*>(watched);
        const int bottom = card->y() + card->height();
        if (std::exchange(m_diagramBottom, bottom) != bottom)
            Q_EMIT diagramBottomChanged(bottom);
    }
    return QWidget::eventFilter(watched, event);
}

void StoryPage::updateLayout()
{
    const int fontHeight = Theme::letter();
    const bool hasStory = m_stack->currentWidget() == m_scroll;
    const bool isWide = width() >= sideBySideCardsWidthMin * fontHeight,
               areSelectorsInline = width() >= inlineSelectorsWidthMin * fontHeight;
    m_lowerLayout->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    auto* targetLayout = areSelectorsInline ? static_cast<QLayout*>(m_topRow) : m_secondBar->layout();
    if (!m_isEmbedded && targetLayout->indexOf(m_selectors) < 0) {
        if (areSelectorsInline)
            m_topRow->insertWidget(m_topRow->indexOf(m_copyButton), m_selectors, 2);
        else
            targetLayout->addWidget(m_selectors);
    }
    m_selectors->setVisible(hasStory);
    m_secondBar->setVisible(hasStory && !areSelectorsInline && !m_isEmbedded);
    m_copyButton->setVisible(hasStory);
}

void StoryPage::applyTheme()
{
    const auto& color = Theme::instance().colors().text;
    m_backButton->setIcon(symbolIcon(Symbol::Back, color));
    m_themeButton->setIcon(symbolIcon(Symbol::Theme, color));
    m_observedToggle->setIcon(kindIcon(true));
    m_concludedToggle->setIcon(kindIcon(false));
    updateLayout();
}

} // namespace halab::app
