// Creates and lays out the widgets of HomePage.

#include "base/i18n.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/keys.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/course_filter.h"
#include "gui/learn/course/course_list.h"
#include "gui/learn/course/next_exercise_card.h"
#include "gui/learn/course/present_icon.h"
#include "gui/learn/course/search_field.h"
#include "gui/learn/course/text_scaling.h"
#include "gui/learn/course/track_card.h"
#include "gui/shell/home_page.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QSettings>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

HomePage::HomePage(QWidget* parent)
    : QWidget(parent)
{
    auto* column = makeTightColumn(this);
    column->addWidget(makeTopBar());

    m_scroll = makeVerticalScrollArea(this);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setAccessibleName(tr("Exercises"));
    auto* content = new QWidget;
    auto* body = new QVBoxLayout(content);
    body->setContentsMargins(32, 24, 32, 24);
    body->setSpacing(16);
    auto* warning = makeCardBox(content, "warning");
    m_courseErrorLabel = makeSelectableLabel({}, warning);
    m_courseErrorLabel->setObjectName(QStringLiteral("courseMistake"));
    auto* warningLayout = new QVBoxLayout(warning);
    warningLayout->setContentsMargins(22, 14, 22, 14);
    warningLayout->addWidget(m_courseErrorLabel);
    body->addWidget(warning);
    m_nextCard = new NextExerciseCard(content);
    connect(m_nextCard, &NextExerciseCard::openRequested, this,
        [this] { Q_EMIT openRequested(m_labs[m_suggestion.labIndex].id, timing()); });
    connect(m_nextCard, &NextExerciseCard::resumeRequested, this,
        [this] { Q_EMIT continueRequested(m_labs[m_suggestion.labIndex].id); });
    makeUseCards(content);
    m_cardsLayout = new QHBoxLayout;
    m_cardsLayout->setSpacing(12);
    m_cardsLayout->addWidget(m_nextCard, 3);
    m_cardsLayout->addLayout(m_usesLayout, 7);
    body->addLayout(m_cardsLayout);
    m_reviewCard = new ActionCard(content);
    connect(m_reviewCard->addButton("reviewGoal", tr("Try it again")), &QPushButton::clicked, this,
        [this] { Q_EMIT reviewRequested(m_reviewLabId); });
    connect(m_reviewCard->addButton("allCards", tr("All my cards")), &QPushButton::clicked, this,
        &HomePage::cardsRequested);
    body->addWidget(m_reviewCard);
    m_courseHeader = makeCourseHeader(content);
    body->addWidget(m_courseHeader);
    m_trackCard = new TrackCard(content);
    connect(m_trackCard, &TrackCard::presentRequested, this, &HomePage::presentTrackRequested);
    connect(m_trackCard, &TrackCard::slidesRequested, this, &HomePage::trackSlidesRequested);
    body->addWidget(m_trackCard);
    m_searchRemark = makePlainLabel({}, "muted", content);
    body->addWidget(m_searchRemark);
    m_emptyState = makeEmptyState(content);
    body->addWidget(m_emptyState);
    m_list = new CourseList(content);
    // Resume the exercise where it was left, as the card's button does. Without a saved run, it starts from the
    // beginning.
    connect(m_list, &CourseList::labActivated, this, &HomePage::continueRequested);
    connect(m_list, &CourseList::presentRequested, this, &HomePage::presentLabRequested);
    connect(m_list, &CourseList::rowFocused, this, [this](QWidget* row) { m_scroll->ensureWidgetVisible(row, 0, 24); });
    body->addWidget(m_list);
    body->addStretch(1);
    m_scroll->setWidget(content);
    column->addWidget(m_scroll, 1);
    column->addWidget(makeStatusBar());
    connect(&Theme::instance(), &Theme::changed, this, &HomePage::applyTheme);
    applyTheme();
}

void HomePage::makeUseCards(QWidget* parent)
{
    m_usesLayout = new QHBoxLayout;
    m_usesLayout->setSpacing(12);
    const auto addCard = [&](const QString& title, const QString& description) {
        auto* card = m_useCards.emplace_back(new ActionCard(parent));
        card->setTexts(title, description);
        m_usesLayout->addWidget(card, 5);
        return card;
    };

    m_practiceCard = addCard({}, {});
    connect(m_practiceCard->addButton("takeIncident", tr("Take an incident")), &QPushButton::clicked, this,
        [this] { Q_EMIT incidentBoardRequested(m_course.practice.value(0).id); });

    auto* design = addCard(tr("Design a cluster"), tr("Draw it or open your files, and test it against failures."));
    m_usesLayout->setStretchFactor(design, 7); // it has two buttons
    auto* build = design->addButton("buildCluster", tr("Build cluster…"));
    build->setToolTip(platformKeys(tr("Ctrl+N")));
    connect(build, &QPushButton::clicked, this, &HomePage::buildClusterRequested);
    m_openMenu = new QMenu(this);
    m_openMenu->addAction(tr("Open files…"), this, &HomePage::openFilesRequested);
    m_openMenu->addAction(tr("Open a running cluster…"), this, &HomePage::watchClusterRequested)
        ->setVisible(hasCapability(Capability::Sockets));
    design->addMenuButton("openCluster", tr("Open…"), m_openMenu);

    m_exportMenu = new QMenu(this);
    auto* exportButton =
        addCard(tr("Export for real servers"), tr("Get the files for Docker Compose, Debian or Kubernetes."))
            ->addMenuButton("chooseExport", tr("Export…"), m_exportMenu);

    auto* presentMenu = new QMenu(this);
    connect(presentMenu, &QMenu::aboutToShow, this, [this, presentMenu] { fillPresentMenu(*presentMenu); });
    auto* present = addCard(tr("Present a workshop"), tr("Show live demos on a projector, or save them as slides."))
                        ->addMenuButton("chooseTalk", tr("Present…"), presentMenu);

    const auto updateIcons = [build, exportButton, present] {
        const auto& color = Theme::instance().colors().text;
        build->setIcon(symbolIcon(Symbol::Plus, color));
        exportButton->setIcon(symbolIcon(Symbol::Folder, color));
        present->setIcon(presentIcon(color));
    };
    connect(&Theme::instance(), &Theme::changed, this, updateIcons);
    updateIcons();
}

QFrame* HomePage::makeTopBar()
{
    auto [bar, row] = makePageBar(this, "topBar", {16, 10, 16, 10});
    auto* name = new QLabel(tr("HA Lab"), bar);
    name->setFont(Theme::font(1.2, QFont::Bold));
    m_tagline = makeLineLabel(tr("Prometheus and Alertmanager, highly available"), "muted", bar);
    m_timing = new ComboBox(bar);
    m_timing->setObjectName(QStringLiteral("timing"));
    m_timing->setAccessibleName(tr("Timing of the exercises"));
    connect(m_timing, &QComboBox::currentIndexChanged, this,
        [this] { QSettings().setValue(QStringLiteral("timing"), timing()); });
    auto* theme = new QToolButton(bar);
    theme->setObjectName(QStringLiteral("theme"));
    theme->setAccessibleName(tr("Light or dark"));
    theme->setToolTip(tr("Light or dark"));
    connect(theme, &QToolButton::clicked, this, &HomePage::themeToggleRequested);
    const auto updateThemeIcon = [theme] {
        theme->setIcon(symbolIcon(Symbol::Theme, Theme::instance().colors().text));
    };
    connect(&Theme::instance(), &Theme::changed, theme, updateThemeIcon);
    updateThemeIcon();
    row->addWidget(name);
    row->addSpacing(8);
    row->addWidget(m_tagline);
    row->addStretch(1);
    row->addWidget(m_timing);
    row->addWidget(theme);
    return bar;
}

QWidget* HomePage::makeCourseHeader(QWidget* parent)
{
    auto* box = new QWidget(parent);
    m_headerLayout = new QHBoxLayout(box);
    m_headerLayout->setContentsMargins(0, 2, 0, 0);
    m_headerLayout->setSpacing(14);
    auto* progress = new QHBoxLayout;
    progress->setSpacing(14);
    m_heading = new QLabel(tr("The course"), box);
    m_doneCountLabel = new QLabel(box);
    m_doneCountLabel->setObjectName(QStringLiteral("done"));
    m_doneCountLabel->setProperty("role", "muted");
    m_scoreBar = new ScoreBar(box);
    m_pointsLabel = new QLabel(box);
    m_pointsLabel->setObjectName(QStringLiteral("points"));
    m_pointsLabel->setProperty("role", "muted");
    m_challengeCountLabel = new QLabel(box);
    m_challengeCountLabel->setObjectName(QStringLiteral("challenges"));
    m_challengeCountLabel->setProperty("role", "muted");
    progress->addWidget(m_heading);
    progress->addWidget(m_doneCountLabel);
    progress->addWidget(m_scoreBar, 1);
    progress->addWidget(m_pointsLabel);
    progress->addWidget(m_challengeCountLabel);
    progress->addStretch(1);
    m_headerLayout->addLayout(progress, 1);

    m_filterLayout = new QHBoxLayout;
    m_filterLayout->setSpacing(12);
    m_filter = new CourseFilter(box);
    connect(m_filter, &TabStrip::currentChanged, this, &HomePage::refresh);
    m_search = new SearchField(tr("Search the exercises"), box);
    m_search->setObjectName(QStringLiteral("search"));
    connect(m_search, &QLineEdit::textChanged, this, &HomePage::applyFilters);
    connect(m_search, &SearchField::focusResultsRequested, this, [this] { m_list->focusFirst(); });
    m_filterLayout->addWidget(m_filter);
    m_filterLayout->addWidget(m_search, 1);
    m_headerLayout->addLayout(m_filterLayout);
    return box;
}

QWidget* HomePage::makeEmptyState(QWidget* parent)
{
    auto* box = new QWidget(parent);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 32, 0, 32);
    column->setSpacing(14);
    m_emptyStateLabel = makePlainLabel({}, "muted", box);
    m_emptyStateLabel->setObjectName(QStringLiteral("nothing"));
    m_emptyStateLabel->setAlignment(Qt::AlignCenter);
    auto* showAllButton = makePushButton(box, "showAll", tr("Show all"));
    connect(showAllButton, &QPushButton::clicked, this, &HomePage::clearFilters);
    column->addWidget(m_emptyStateLabel);
    column->addWidget(showAllButton, 0, Qt::AlignHCenter);
    return box;
}

QFrame* HomePage::makeStatusBar()
{
    auto [status, row] = makePageBar(this, "statusBar", {16, 5, 16, 5});
    auto* statusLabel = makePlainLabel(hasCapability(Capability::Sockets)
            ? tr("The nodes run inside this window, on 127.0.0.0/8 only")
            : tr("The nodes run inside this page and reach nothing outside it"),
        "muted", status);
    auto* version = makeLineLabel(tr("HA Lab %1").arg(QStringLiteral(HALAB_VERSION)), "muted", status);
    row->addWidget(statusLabel, 1);
    if (I18n::language() != "en")
        statusLabel->setText(statusLabel->text() + QStringLiteral(" · ") + tr("Translated by a language model"));
    row->addWidget(version);
    return status;
}

void HomePage::applyTheme()
{
    constexpr int barWidth = 180;
    m_heading->setFont(Theme::font(1.15, QFont::DemiBold));
    m_emptyStateLabel->setFont(Theme::font(1.15));
    m_scoreBar->setMaximumWidth(scaledToFont(barWidth));
    updateLayout();
}

} // namespace halab::app
