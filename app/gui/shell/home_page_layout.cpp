// Creates and lays out the widgets of HomePage.

#include "base/words.h"
#include "gui/kit/platform/abilities.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/course_list.h"
#include "gui/learn/course/first_steps.h"
#include "gui/learn/course/measures.h"
#include "gui/learn/course/next_card.h"
#include "gui/learn/course/own_cluster_card.h"
#include "gui/learn/course/search_field.h"
#include "gui/learn/course/way_choice.h"
#include "gui/shell/home_page.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QSettings>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

HomePage::HomePage(QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeTopBar());

    m_scroll = new QScrollArea(this);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setAccessibleName(tr("Exercises"));
    auto* content = new QWidget;
    auto* body = new QVBoxLayout(content);
    body->setContentsMargins(32, 24, 32, 24);
    body->setSpacing(16);
    auto* warning = new QFrame(content);
    warning->setProperty("card", "warning");
    m_mistake = new WrapLabel(warning);
    m_mistake->setObjectName(QStringLiteral("courseMistake"));
    m_mistake->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* warned = new QVBoxLayout(warning);
    warned->setContentsMargins(22, 14, 22, 14);
    warned->addWidget(m_mistake);
    body->addWidget(warning);
    m_card = new NextCard(content);
    connect(m_card, &NextCard::openWanted, this, [this] { Q_EMIT openWanted(m_labs[m_next.lab].id, timing()); });
    connect(m_card, &NextCard::continueWanted, this, [this] { Q_EMIT continueWanted(m_labs[m_next.lab].id); });
    m_ownCluster = new OwnClusterCard(content);
    connect(m_ownCluster, &OwnClusterCard::buildWanted, this, &HomePage::clusterWanted);
    connect(m_ownCluster, &OwnClusterCard::openWanted, this, &HomePage::filesWanted);
    connect(m_ownCluster, &OwnClusterCard::runningWanted, this, &HomePage::runningWanted);
    m_top = new QHBoxLayout;
    m_top->setSpacing(18);
    m_top->addWidget(m_card, 13);
    m_top->addWidget(m_ownCluster, 7);
    body->addLayout(m_top);
    m_firstSteps = new FirstSteps(content);
    body->addWidget(m_firstSteps);
    m_headBox = makeHead(content);
    body->addWidget(m_headBox);
    m_ways = new WayChoice(content);
    connect(m_ways, &WayChoice::changed, this, [this] {
        if (!way().isEmpty())
            m_levels->setCurrent(QStringLiteral("all"));
        showNext();
        search();
    });
    body->addWidget(m_ways);
    m_found = new WrapLabel(content);
    m_found->setProperty("role", "muted");
    body->addWidget(m_found);
    m_nothing = makeNothing(content);
    body->addWidget(m_nothing);
    m_list = new CourseList(content);
    // Resume the exercise where it was left, as the card's button does. Without a saved run, it starts from the
    // beginning.
    connect(m_list, &CourseList::chosen, this, &HomePage::continueWanted);
    connect(m_list, &CourseList::reached, this, [this](QWidget* row) { m_scroll->ensureWidgetVisible(row, 0, 24); });
    body->addWidget(m_list);
    body->addStretch(1);
    m_scroll->setWidget(content);
    column->addWidget(m_scroll, 1);
    column->addWidget(makeStatusBar());
    connect(&Theme::instance(), &Theme::changed, this, &HomePage::dress);
    dress();
}

QFrame* HomePage::makeTopBar()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("topBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(16, 10, 16, 10);
    auto* name = new QLabel(tr("HA Lab"), bar);
    name->setFont(Theme::font(1.2, QFont::Bold));
    m_about = new QLabel(tr("Prometheus and Alertmanager, highly available"), bar);
    m_about->setProperty("role", "muted");
    m_timing = new ComboBox(bar);
    m_timing->setObjectName(QStringLiteral("timing"));
    m_timing->setAccessibleName(tr("Timing of the exercises"));
    connect(m_timing, &QComboBox::currentIndexChanged, this,
        [this] { QSettings().setValue(QStringLiteral("timing"), timing()); });
    auto* theme = new QToolButton(bar);
    theme->setObjectName(QStringLiteral("theme"));
    theme->setAccessibleName(tr("Light or dark"));
    theme->setToolTip(tr("Light or dark"));
    connect(theme, &QToolButton::clicked, this, &HomePage::themeWanted);
    const auto drawTheme = [theme] { theme->setIcon(symbolIcon(Symbol::Theme, Theme::instance().colors().text)); };
    connect(&Theme::instance(), &Theme::changed, theme, drawTheme);
    drawTheme();
    row->addWidget(name);
    row->addSpacing(8);
    row->addWidget(m_about);
    row->addStretch(1);
    row->addWidget(m_timing);
    row->addWidget(theme);
    return bar;
}

QWidget* HomePage::makeHead(QWidget* parent)
{
    auto* box = new QWidget(parent);
    m_head = new QHBoxLayout(box);
    m_head->setContentsMargins(0, 2, 0, 0);
    m_head->setSpacing(14);
    auto* progress = new QHBoxLayout;
    progress->setSpacing(14);
    m_heading = new QLabel(tr("The course"), box);
    m_done = new QLabel(box);
    m_done->setObjectName(QStringLiteral("done"));
    m_done->setProperty("role", "muted");
    m_bar = new ScoreBar(box);
    m_points = new QLabel(box);
    m_points->setObjectName(QStringLiteral("points"));
    m_points->setProperty("role", "muted");
    m_challenges = new QLabel(box);
    m_challenges->setObjectName(QStringLiteral("challenges"));
    m_challenges->setProperty("role", "muted");
    progress->addWidget(m_heading);
    progress->addWidget(m_done);
    progress->addWidget(m_bar, 1);
    progress->addWidget(m_points);
    progress->addWidget(m_challenges);
    progress->addStretch(1);
    m_head->addLayout(progress, 1);

    m_tools = new QHBoxLayout;
    m_tools->setSpacing(12);
    m_levels = new TabStrip(box, TabStrip::Look::Segments);
    m_levels->setObjectName(QStringLiteral("levels"));
    m_levels->setTabs({{QStringLiteral("all"), tr("All levels")}, {QStringLiteral("beginner"), tr("Beginner")},
        {QStringLiteral("intermediate"), tr("Operator")}, {QStringLiteral("advanced"), tr("Expert")}});
    connect(m_levels, &TabStrip::currentChanged, this, [this](const QString& level) {
        QSettings().setValue(QStringLiteral("course/level"), level);
        if (level != u"all")
            m_ways->chooseAll();
        showNext();
        search();
    });
    m_search = new SearchField(tr("Search the exercises"), box);
    m_search->setObjectName(QStringLiteral("search"));
    connect(m_search, &QLineEdit::textChanged, this, &HomePage::search);
    connect(m_search, &SearchField::resultsWanted, this, [this] { m_list->focusFirst(); });
    m_tools->addWidget(m_levels);
    m_tools->addWidget(m_search, 1);
    m_head->addLayout(m_tools);
    return box;
}

QWidget* HomePage::makeNothing(QWidget* parent)
{
    auto* box = new QWidget(parent);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 32, 0, 32);
    column->setSpacing(14);
    m_nothingText = new WrapLabel(box);
    m_nothingText->setObjectName(QStringLiteral("nothing"));
    m_nothingText->setAlignment(Qt::AlignCenter);
    m_nothingText->setProperty("role", "muted");
    auto* all = new QPushButton(tr("Show all"), box);
    all->setObjectName(QStringLiteral("showAll"));
    connect(all, &QPushButton::clicked, this, &HomePage::showAll);
    column->addWidget(m_nothingText);
    column->addWidget(all, 0, Qt::AlignHCenter);
    return box;
}

QFrame* HomePage::makeStatusBar()
{
    auto* status = new QFrame(this);
    status->setObjectName(QStringLiteral("statusBar"));
    auto* row = new QHBoxLayout(status);
    row->setContentsMargins(16, 5, 16, 5);
    auto* where = new WrapLabel(status);
    where->setText(can(Ability::Sockets) ? tr("The nodes run inside this window, on 127.0.0.0/8 only")
                                         : tr("The nodes run inside this page and reach nothing outside it"));
    where->setProperty("role", "muted");
    auto* version = new QLabel(tr("HA Lab %1").arg(QStringLiteral(HALAB_VERSION)), status);
    version->setProperty("role", "muted");
    row->addWidget(where, 1);
    if (Words::language() != "en")
        where->setText(where->text() + QStringLiteral(" · ") + tr("Translated by a language model"));
    row->addWidget(version);
    return status;
}

void HomePage::dress()
{
    constexpr int barWidth = 180;
    m_heading->setFont(Theme::font(1.15, QFont::DemiBold));
    m_nothingText->setFont(Theme::font(1.15));
    m_bar->setMaximumWidth(atTextSize(barWidth));
    if (m_list != nullptr)
        arrange();
}

} // namespace halab::app
