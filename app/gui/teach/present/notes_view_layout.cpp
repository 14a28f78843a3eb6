// Creates and lays out the widgets of NotesView.

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/button_menu.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/presenter.h"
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

namespace {

QFrame* notesCard(QWidget* parent)
{
    auto* card = new QFrame(parent);
    card->setProperty("card", "true");
    return card;
}

QLabel* sectionLabel(const QString& text, QWidget* parent)
{
    auto* label = new QLabel(text, parent);
    label->setProperty("role", "section");
    return label;
}

} // namespace

NotesView::NotesView(Presenter& presenter, QWidget* parent)
    : QWidget(parent)
    , m_presenter(presenter)
{
    setObjectName(QStringLiteral("notes"));
    setWindowTitle(tr("HA Lab: notes"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeHead());
    m_columns = new QBoxLayout(QBoxLayout::LeftToRight);
    m_columns->setContentsMargins(16, 16, 16, 12);
    m_columns->setSpacing(12);
    auto* left = new QVBoxLayout;
    left->setSpacing(12);
    left->addWidget(makeProjector(), 3);
    left->addWidget(makeMoments(), 2);
    m_columns->addLayout(left, 1);
    m_columns->addWidget(makeNotes(), 1);
    column->addLayout(m_columns, 1);
    column->addWidget(makeFoot());
    connect(&presenter, &Presenter::momentChanged, this, &NotesView::showMoment);
    connect(&presenter, &Presenter::pictureChanged, this, &NotesView::showPicture);
    connect(&presenter, &Presenter::messagesChanged, this, [this] { m_picture->showMessages(m_presenter.messages()); });
    connect(&Theme::instance(), &Theme::changed, this, &NotesView::applyTheme);
    constexpr int second = 1000;
    m_seconds.setInterval(second);
    connect(&m_seconds, &QTimer::timeout, this, &NotesView::showTime);
    m_seconds.start();
    applyTheme();
    showPicture();
    showMoment();
    showTime();
    setCovering(false);
    for (auto* button : findChildren<QAbstractButton*>()) {
        // no focus on click, so that Space still advances the lesson
        button->setFocusPolicy(button == m_next ? Qt::StrongFocus : Qt::TabFocus);
        button->installEventFilter(this);
    }
    m_next->setFocus();
}

QFrame* NotesView::makeHead()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("topBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(20, 12, 16, 12);
    row->setSpacing(14);
    m_title = new ElidedLabel(bar);
    m_title->setFont(Theme::font(1.15, QFont::DemiBold));
    auto* about = new QLabel(tr("notes that only you see"), bar);
    about->setProperty("role", "muted");
    m_bar = new ScoreBar(bar);
    m_bar->setFixedWidth(12 * Theme::letter());
    m_passed = new QLabel(bar);
    m_passed->setObjectName(QStringLiteral("lessonTime"));
    m_passed->setToolTip(tr("Time since this lesson started, and its planned length"));
    m_clock = new QLabel(bar);
    m_clock->setFont(Theme::mono(2.2));
    m_end = new QPushButton(this);
    m_end->setObjectName(QStringLiteral("endPresenting"));
    m_end->setToolTip(tr("Esc"));
    connect(m_end, &QPushButton::clicked, &m_presenter, &Presenter::endWanted);
    row->addWidget(m_title);
    row->addWidget(about);
    row->addStretch(1);
    row->addWidget(m_bar, 0, Qt::AlignVCenter);
    row->addWidget(m_passed);
    row->addSpacing(20);
    row->addWidget(m_clock);
    row->addSpacing(10);
    row->addWidget(m_end);
    return bar;
}

QFrame* NotesView::makeProjector()
{
    auto* card = notesCard(this);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(2, 8, 2, 12);
    column->setSpacing(8);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(14, 0, 10, 0);
    auto* title = new QLabel(tr("On the projector"), card);
    title->setProperty("role", "title");
    m_shown = new QLabel(card);
    m_shown->setProperty("role", "ok");
    m_pairs = new ComboBox(card);
    m_pairs->setObjectName(QStringLiteral("projectorShows"));
    m_pairs->setAccessibleName(tr("What the projector shows"));
    m_pairs->setToolTip(tr("Show the picture, or two nodes or configurations side by side (S)"));
    m_pairs->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_pairs->setMinimumContentsLength(22);
    m_pairs->addItem(tr("What belongs to the moment"));
    connect(m_pairs, &QComboBox::activated, this,
        [this](int index) { Q_EMIT pairChosen(index > 0 ? std::optional(m_offered.value(index - 1)) : std::nullopt); });
    head->addWidget(title);
    head->addWidget(m_shown);
    head->addStretch(1);
    head->addWidget(m_pairs);
    m_picture = new TopologyView(card);
    m_picture->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_picture->setFocusPolicy(Qt::NoFocus);
    m_picture->setAlwaysFitted(true);
    m_picture->setMinimumSize(1, 1);
    m_sentence = new WrapLabel(card);
    m_sentence->setObjectName(QStringLiteral("sentence"));
    m_sentence->setFont(Theme::font(1.3, QFont::DemiBold));
    m_sentence->setContentsMargins(16, 4, 16, 0);
    column->addLayout(head);
    column->addWidget(m_picture, 1);
    column->addWidget(m_sentence);
    return card;
}

QFrame* NotesView::makeMoments()
{
    auto* card = notesCard(this);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(16, 12, 16, 12);
    column->setSpacing(8);
    m_place = new QLabel(card);
    m_place->setProperty("role", "title");
    m_list = new QTableWidget(0, 2, card);
    m_list->setObjectName(QStringLiteral("moments"));
    m_list->setAccessibleName(tr("Moments of this step"));
    m_list->setFocusPolicy(Qt::NoFocus); // Page Up and Page Down navigate the moments
    m_list->setShowGrid(false);
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_list->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_list->setSelectionMode(QAbstractItemView::SingleSelection);
    m_list->horizontalHeader()->hide();
    m_list->horizontalHeader()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    m_list->horizontalHeader()->setStretchLastSection(true);
    m_list->verticalHeader()->hide();
    m_list->verticalHeader()->setDefaultSectionSize(int(2.3 * Theme::letter()));
    m_list->setMinimumHeight(5 * Theme::letter());
    connect(m_list, &QTableWidget::cellClicked, this, [this](int row) {
        if (const auto moment = m_list->item(row, 0)->data(Qt::UserRole); moment.isValid())
            m_presenter.goTo(moment.toInt());
    });
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    const auto button = [&](const char* name, const QString& text, const QString& tip, auto press) {
        auto* one = new QToolButton(card);
        one->setObjectName(QString::fromLatin1(name));
        one->setText(text);
        one->setToolTip(tip);
        one->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        one->setFocusPolicy(Qt::StrongFocus);
        connect(one, &QToolButton::clicked, &m_presenter, press);
        buttons->addWidget(one);
        return one;
    };
    m_back = button("momentBack", tr("Back"), tr("Page Up"), &Presenter::back);
    m_again = button("momentAgain", tr("Replay"), tr("Show the last packet again, slowly (R)"), &Presenter::showAgain);
    m_black = button("blackScreen", tr("Black screen"), tr("B"), &Presenter::toggleBlack);
    m_black->setToolButtonStyle(Qt::ToolButtonTextOnly);
    m_begin = new QToolButton(card);
    m_begin->setObjectName(QStringLiteral("beginAt"));
    m_begin->setText(tr("Begin at…"));
    m_begin->setToolTip(tr("Start the exercise at a certain step. The lab does the steps before it."));
    m_begin->setFocusPolicy(Qt::StrongFocus);
    giveMenu(*m_begin, new QMenu(m_begin));
    buttons->addWidget(m_begin);
    buttons->addStretch(1);
    m_next = new QPushButton(tr("Next moment"), card);
    m_next->setObjectName(QStringLiteral("nextMoment"));
    m_next->setProperty("kind", "primary");
    m_next->setToolTip(tr("Space or Page Down"));
    connect(m_next, &QPushButton::clicked, &m_presenter, &Presenter::next);
    buttons->addWidget(m_next);
    column->addWidget(m_place);
    column->addWidget(m_list, 1);
    column->addLayout(buttons);
    return card;
}

QFrame* NotesView::makeNotes()
{
    auto* card = notesCard(this);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(24, 16, 20, 16);
    column->setSpacing(12);
    auto* head = new QHBoxLayout;
    auto* title = new QLabel(tr("Your notes"), card);
    title->setProperty("role", "title");
    head->addWidget(title);
    head->addStretch(1);
    const auto size = [&](const QString& text, const QString& name, int by) {
        auto* button = new QToolButton(card);
        button->setText(text);
        button->setAccessibleName(name);
        button->setToolTip(name);
        button->setFocusPolicy(Qt::StrongFocus);
        connect(button, &QToolButton::clicked, this, [this, by] { enlargeNotes(by); });
        head->addWidget(button);
    };
    size(tr("A−"), tr("Smaller notes"), -1);
    size(tr("A+"), tr("Larger notes"), 1);
    m_edit = new QPushButton(tr("Edit"), card);
    m_edit->setObjectName(QStringLiteral("editNotes"));
    connect(m_edit, &QPushButton::clicked, this, [this] { edit(m_pages->currentWidget() != m_editor); });
    head->addWidget(m_edit);
    m_pages = new QStackedWidget(card);
    auto* scroll = new QScrollArea(m_pages);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    m_text = new QLabel(scroll);
    m_text->setObjectName(QStringLiteral("notesText"));
    m_text->setWordWrap(true);
    m_text->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    scroll->setWidget(m_text);
    m_editor = new QPlainTextEdit(m_pages);
    m_editor->setObjectName(QStringLiteral("notesEditor"));
    m_editor->setProperty("kind", "field");
    m_editor->setTabChangesFocus(true);
    m_editor->setPlaceholderText(
        tr("Write down what to ask and what to point out. You can use Markdown, such as **bold** and lists."));
    m_pages->addWidget(scroll);
    m_pages->addWidget(m_editor);
    m_coming = new WrapLabel(card);
    m_coming->setObjectName(QStringLiteral("coming"));
    column->addLayout(head);
    column->addWidget(m_pages, 1);
    column->addWidget(makeHairline(card));
    column->addWidget(sectionLabel(tr("In the next moment"), card));
    column->addWidget(m_coming);
    return card;
}

QFrame* NotesView::makeFoot()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("statusBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(14, 4, 14, 4);
    auto* about = new ElidedLabel(bar);
    about->setProperty("role", "muted");
    about->setText(
        tr("The projector does not show your notes. N: notes, S: side by side, T: light or dark, + and −: text size"));
    m_status = new ElidedLabel(bar);
    m_status->setProperty("role", "muted");
    row->addWidget(about, 1);
    row->addWidget(m_status);
    return bar;
}

} // namespace halab::app
