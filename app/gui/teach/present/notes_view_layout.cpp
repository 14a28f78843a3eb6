// Creates and lays out the widgets of NotesView.

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/button_menu.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/present/audience_button.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/scene_view.h"
#include "gui/views/topology/topology_view.h"

#include <QHeaderView>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QTableWidget>
#include <QVBoxLayout>

namespace halab::app {

NotesView::NotesView(Presenter& presenter, QWidget* parent)
    : QWidget(parent)
    , m_presenter(presenter)
{
    setObjectName(QStringLiteral("notes"));
    setWindowTitle(tr("HA Lab: notes"));
    auto* column = makeTightColumn(this);
    column->addWidget(makeHeader());
    m_columns = new QBoxLayout(QBoxLayout::LeftToRight);
    m_columns->setContentsMargins(16, 16, 16, 12);
    m_columns->setSpacing(12);
    auto* left = new QVBoxLayout;
    left->setSpacing(12);
    left->addWidget(makeProjectorPreview(), 3);
    left->addWidget(makeSceneList(), 2);
    m_columns->addLayout(left, 1);
    m_columns->addWidget(makeNotes(), 1);
    column->addLayout(m_columns, 1);
    column->addWidget(makeFooter());
    connect(&presenter, &Presenter::sceneChanged, this, &NotesView::showScene);
    connect(&presenter, &Presenter::frameChanged, this, &NotesView::showPreview);
    connect(&presenter, &Presenter::messagesChanged, this,
        [this] { m_preview->topologyView()->showMessages(m_presenter.visibleMessages()); });
    connect(&Theme::instance(), &Theme::changed, this, &NotesView::applyTheme);
    constexpr int second = 1000;
    m_clockTimer.setInterval(second);
    connect(&m_clockTimer, &QTimer::timeout, this, &NotesView::showTime);
    m_clockTimer.start();
    applyTheme();
    showPreview();
    showScene();
    showTime();
    setCovering(false);
    for (auto* button : findChildren<QAbstractButton*>()) {
        // no focus on click, so that Space still advances the lesson
        button->setFocusPolicy(button == m_next ? Qt::StrongFocus : Qt::TabFocus);
        button->installEventFilter(this);
    }
    m_next->setFocus();
}

QFrame* NotesView::makeHeader()
{
    auto [bar, row] = makePageBar(this, "topBar", {20, 12, 16, 12});
    row->setSpacing(14);
    m_title = new ElidedLabel(bar);
    m_title->setFont(Theme::font(1.15, QFont::DemiBold));
    m_privacyLabel = new QLabel(bar);
    m_privacyLabel->setObjectName(QStringLiteral("notesPrivacy"));
    m_timeBar = new ScoreBar(bar);
    m_timeBar->setFixedWidth(12 * Theme::letter());
    m_elapsedLabel = new QLabel(bar);
    m_elapsedLabel->setObjectName(QStringLiteral("lessonTime"));
    m_elapsedLabel->setToolTip(tr("Time since this lesson started, and its planned length"));
    m_clock = new QLabel(bar);
    m_clock->setFont(Theme::mono(2.2));
    m_endButton = new QPushButton(this);
    m_endButton->setObjectName(QStringLiteral("endPresenting"));
    m_endButton->setToolTip(tr("Esc"));
    connect(m_endButton, &QPushButton::clicked, &m_presenter, &Presenter::endRequested);
    row->addWidget(m_title);
    row->addWidget(m_privacyLabel);
    row->addStretch(1);
    row->addWidget(m_timeBar, 0, Qt::AlignVCenter);
    row->addWidget(m_elapsedLabel);
    row->addSpacing(20);
    row->addWidget(m_clock);
    row->addSpacing(10);
    row->addWidget(m_endButton);
    return bar;
}

QFrame* NotesView::makeProjectorPreview()
{
    auto* card = makeCardBox(this);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(2, 8, 2, 12);
    column->setSpacing(8);
    auto* header = new QHBoxLayout;
    header->setContentsMargins(14, 0, 10, 0);
    auto* title = makeLineLabel(tr("On the projector"), "title", card);
    m_projectorStateLabel = makeLineLabel({}, "ok", card);
    m_contentSelector = new ComboBox(card);
    m_contentSelector->setObjectName(QStringLiteral("projectorShows"));
    m_contentSelector->setAccessibleName(tr("What the projector shows"));
    m_contentSelector->setToolTip(tr("Show the topology, or two nodes or configurations side by side (S)"));
    m_contentSelector->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_contentSelector->setMinimumContentsLength(22);
    m_contentSelector->addItem(tr("What belongs to the scene"));
    connect(m_contentSelector, &QComboBox::activated, this, [this](int index) {
        Q_EMIT projectorContentSelected(index > 0 ? std::optional(m_contentChoices.value(index - 1)) : std::nullopt);
    });
    header->addWidget(title);
    header->addWidget(m_projectorStateLabel);
    header->addStretch(1);
    header->addWidget(m_contentSelector);
    m_preview = new SceneView(card);
    m_preview->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_preview->setMinimumHeight(12 * Theme::letter());
    m_sentence = new WrapLabel(card);
    m_sentence->setObjectName(QStringLiteral("sentence"));
    m_sentence->setFont(Theme::font(1.3, QFont::DemiBold));
    m_sentence->setContentsMargins(16, 4, 16, 0);
    column->addLayout(header);
    column->addWidget(m_preview, 1);
    column->addWidget(m_sentence);
    return card;
}

QFrame* NotesView::makeSceneList()
{
    auto* card = makeCardBox(this);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(16, 12, 16, 12);
    column->setSpacing(8);
    m_positionLabel = makeLineLabel({}, "title", card);
    m_sceneList = new QTableWidget(0, 2, card);
    m_sceneList->setObjectName(QStringLiteral("moments"));
    m_sceneList->setAccessibleName(tr("Scenes of this step"));
    m_sceneList->setFocusPolicy(Qt::NoFocus); // Page Up and Page Down navigate the scenes
    m_sceneList->setShowGrid(false);
    m_sceneList->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_sceneList->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_sceneList->setSelectionMode(QAbstractItemView::SingleSelection);
    m_sceneList->horizontalHeader()->hide();
    m_sceneList->horizontalHeader()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    m_sceneList->horizontalHeader()->setStretchLastSection(true);
    m_sceneList->verticalHeader()->hide();
    m_sceneList->verticalHeader()->setDefaultSectionSize(int(2.3 * Theme::letter()));
    m_sceneList->setMinimumHeight(5 * Theme::letter());
    connect(m_sceneList, &QTableWidget::cellClicked, this, [this](int row) {
        if (const auto scene = m_sceneList->item(row, 0)->data(Qt::UserRole); scene.isValid())
            m_presenter.goTo(scene.toInt());
    });
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    const auto addButton = [&](const char* name, const QString& text, const QString& tip, auto slot) {
        auto* toolButton = new QToolButton(card);
        toolButton->setObjectName(QString::fromLatin1(name));
        toolButton->setText(text);
        toolButton->setToolTip(tip);
        toolButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        toolButton->setFocusPolicy(Qt::StrongFocus);
        connect(toolButton, &QToolButton::clicked, &m_presenter, slot);
        buttons->addWidget(toolButton);
        return toolButton;
    };
    m_back = addButton("momentBack", tr("Back"), tr("Page Up"), &Presenter::back);
    m_replayButton = addButton(
        "momentAgain", tr("Replay"), tr("Show the last packet again, slowly (R)"), &Presenter::replayLastMessage);
    m_blackScreenButton = addButton("blackScreen", tr("Black screen"), tr("B"), &Presenter::toggleBlack);
    m_blackScreenButton->setToolButtonStyle(Qt::ToolButtonTextOnly);
    m_beginAtButton = new QToolButton(card);
    m_beginAtButton->setObjectName(QStringLiteral("beginAt"));
    m_beginAtButton->setText(tr("Begin at…"));
    m_beginAtButton->setToolTip(tr("Start the exercise at a certain step. The lab does the steps before it."));
    m_beginAtButton->setFocusPolicy(Qt::StrongFocus);
    attachPopupMenu(*m_beginAtButton, new QMenu(m_beginAtButton));
    buttons->addWidget(m_beginAtButton);
    buttons->addStretch(1);
    m_next = makePushButton(card, "nextMoment", tr("Next scene"));
    m_next->setProperty("kind", "primary");
    m_next->setToolTip(tr("Space or Page Down"));
    connect(m_next, &QPushButton::clicked, &m_presenter, &Presenter::next);
    buttons->addWidget(m_next);
    column->addWidget(m_positionLabel);
    column->addWidget(m_sceneList, 1);
    column->addLayout(buttons);
    return card;
}

QFrame* NotesView::makeNotes()
{
    auto* card = makeCardBox(this);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(24, 16, 20, 16);
    column->setSpacing(12);
    auto* header = new QHBoxLayout;
    auto* title = makeLineLabel(tr("Your notes"), "title", card);
    header->addWidget(title);
    header->addStretch(1);
    const auto addZoomButton = [&](const QString& text, const QString& name, int steps) {
        auto* button = new QToolButton(card);
        button->setText(text);
        button->setAccessibleName(name);
        button->setToolTip(name);
        button->setFocusPolicy(Qt::StrongFocus);
        connect(button, &QToolButton::clicked, this, [this, steps] { zoomNotes(steps); });
        header->addWidget(button);
    };
    addZoomButton(tr("A−"), tr("Smaller notes"), -1);
    addZoomButton(tr("A+"), tr("Larger notes"), 1);
    m_edit = makePushButton(card, "editNotes", tr("Edit"));
    connect(m_edit, &QPushButton::clicked, this, [this] { setEditing(m_pages->currentWidget() != m_editor); });
    header->addWidget(m_edit);
    m_pages = new QStackedWidget(card);
    auto* scroll = new QScrollArea(m_pages);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    m_notesLabel = new QLabel(scroll);
    m_notesLabel->setObjectName(QStringLiteral("notesText"));
    m_notesLabel->setWordWrap(true);
    m_notesLabel->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    scroll->setWidget(m_notesLabel);
    m_editor = new QPlainTextEdit(m_pages);
    m_editor->setObjectName(QStringLiteral("notesEditor"));
    m_editor->setProperty("kind", "field");
    m_editor->setTabChangesFocus(true);
    m_editor->setPlaceholderText(
        tr("Write down what to ask and what to point out. You can use Markdown, such as **bold** and lists."));
    m_pages->addWidget(scroll);
    m_pages->addWidget(m_editor);
    m_nextSceneLabel = new WrapLabel(card);
    m_nextSceneLabel->setObjectName(QStringLiteral("coming"));
    column->addLayout(header);
    column->addWidget(m_pages, 1);
    column->addWidget(makeHairline(card));
    column->addWidget(makeLineLabel(tr("Next"), "section", card));
    column->addWidget(m_nextSceneLabel);
    return card;
}

QFrame* NotesView::makeFooter()
{
    auto [bar, row] = makePageBar(this, "statusBar", {14, 4, 14, 4});
    auto* hintLabel = new ElidedLabel(bar);
    hintLabel->setProperty("role", "muted");
    hintLabel->setText(tr("N: notes, S: side by side, T: light or dark, + and −: size"));
    m_status = new ElidedLabel(bar);
    m_status->setProperty("role", "muted");
    row->addWidget(hintLabel, 1);
    row->addWidget(m_status);
    row->addWidget(makeAudienceButton(m_presenter, bar));
    return bar;
}

} // namespace halab::app
