#include "gui/operate/cluster/cluster_page.h"

#include "base/unzip.h"
#include "common/link_file.h"
#include "common/zipped_lab.h"
#include "gui/kit/platform/abilities.h"
#include "gui/kit/platform/browser_words.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/platform/storage.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/measures.h"
#include "gui/operate/cluster/build_card.h"
#include "gui/operate/cluster/open_card.h"
#include "gui/operate/cluster/recent_card.h"

#include <QApplication>
#include <QFileInfo>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int recentShown = 6;

} // namespace

ClusterPage::ClusterPage(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("clusterPage"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeTopBar());
    m_scroll = new QScrollArea(this);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    auto* content = new QWidget;
    auto* body = new QVBoxLayout(content);
    body->setContentsMargins(32, 24, 32, 24);
    body->setSpacing(18);
    m_cards = new QHBoxLayout;
    m_cards->setSpacing(16);
    m_build = new BuildCard(content);
    m_open = new OpenCard(content);
    m_cards->addWidget(m_build, 3);
    m_cards->addWidget(m_open, 2);
    body->addLayout(m_cards);
    body->addWidget(makeRecent(content));
    body->addStretch(1);
    m_scroll->setWidget(content);
    column->addWidget(m_scroll, 1);
    column->addWidget(makeStatusBar());
    connect(m_build, &BuildCard::startWanted, this, [this] { start(builtCluster(m_build->counts()), {}); });
    connect(m_open, &OpenCard::filesWanted, this, &ClusterPage::chooseFiles);
    connect(m_open, &OpenCard::folderWanted, this, &ClusterPage::chooseFolder);
    connect(&Theme::instance(), &Theme::changed, this, &ClusterPage::dress);
    dress();
}

QFrame* ClusterPage::makeTopBar()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("topBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(14, 9, 14, 9);
    row->setSpacing(8);
    m_back = makeIconButton(bar, "clusterBack", tr("All exercises"), QStringLiteral("Alt+Left"));
    auto* title = new QLabel(tr("Your own cluster"), bar);
    title->setFont(Theme::font(1.15, QFont::DemiBold));
    m_theme = makeIconButton(bar, "clusterTheme", tr("Light or dark"), QStringLiteral("Ctrl+T"));
    row->addWidget(m_back);
    row->addSpacing(4);
    row->addWidget(title);
    row->addStretch(1);
    row->addWidget(m_theme);
    connect(m_back, &QToolButton::clicked, this, &ClusterPage::backWanted);
    connect(m_theme, &QToolButton::clicked, this, &ClusterPage::themeWanted);
    return bar;
}

QFrame* ClusterPage::makeStatusBar()
{
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("statusBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(16, 5, 16, 5);
    auto* where = new WrapLabel(bar);
    where->setText(can(Ability::Sockets) ? tr("All nodes run inside HA Lab and use only addresses in 127.0.0.0/8")
                                         : tr("The nodes run inside this page and reach nothing outside it"));
    where->setProperty("role", "muted");
    row->addWidget(where, 1);
    return bar;
}

QWidget* ClusterPage::makeRecent(QWidget* parent)
{
    m_recentBox = new QWidget(parent);
    auto* column = new QVBoxLayout(m_recentBox);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    m_recentTitle = new QLabel(tr("Recent clusters"), m_recentBox);
    m_recentGrid = new QGridLayout;
    m_recentGrid->setSpacing(16);
    m_all = new QPushButton(tr("Show all"), m_recentBox);
    m_all->setObjectName(QStringLiteral("allRecent"));
    m_all->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(m_all, &QPushButton::clicked, this, [this] {
        m_showsAll = true;
        showRecent();
        if (m_recent.size() > recentShown)
            m_recent[recentShown]->setFocus(Qt::OtherFocusReason);
    });
    column->addWidget(m_recentTitle);
    column->addLayout(m_recentGrid);
    column->addWidget(m_all);
    return m_recentBox;
}

void ClusterPage::begin()
{
    m_showsAll = false;
    m_open->complain({}, {});
    showRecent();
    m_build->startButton()->setFocus(Qt::OtherFocusReason);
}

void ClusterPage::showRecent()
{
    for (auto* card : m_recent) {
        card->hide();
        card->deleteLater(); // we may be inside one of the card's signals
    }
    m_recent.clear();
    const auto all = RecentClusters::openable();
    for (const auto& cluster : m_showsAll ? all : all.mid(0, recentShown)) {
        auto* card = new RecentCard(cluster, m_recentBox);
        connect(card, &QAbstractButton::clicked, this, [this, cluster] { startAgain(cluster); });
        connect(card, &RecentCard::forgetWanted, this, [this, cluster] { forget(cluster); });
        m_recent << card;
    }
    m_recentBox->setVisible(!all.isEmpty());
    m_all->setVisible(all.size() > m_recent.size());
    arrange();
}

void ClusterPage::startAgain(const RecentCluster& cluster)
{
    if (cluster.paths.isEmpty())
        return start(builtCluster(cluster.counts), {});
    open(cluster.paths);
}

void ClusterPage::forget(const RecentCluster& cluster)
{
    RecentClusters::forget(cluster);
    showRecent();
    if (!m_recent.isEmpty())
        m_recent.front()->setFocus(Qt::OtherFocusReason);
    else
        m_build->startButton()->setFocus(Qt::OtherFocusReason);
}

void ClusterPage::open(const QStringList& paths)
{
    m_open->offer({});
    if (const auto link = paths.size() == 1 ? linkInFile(paths.front().toStdString()) : std::nullopt)
        return Q_EMIT linkWanted(QString::fromStdString(*link));
    if (paths.size() == 1)
        if (const auto lab = labFolderOf(paths.front()); !lab.isEmpty())
            return Q_EMIT labWanted(lab);
    m_folder = QFileInfo(paths.value(0)).absolutePath();
    const auto first = paths.value(0).toStdString();
    const bool isZip = paths.size() == 1 && QFileInfo(paths.front()).isFile() && isNamedLikeAZip(first);
    const auto zipped = isZip ? unpackLab(first) : fail(ErrorKind::NotFound, {});
    if (zipped) {
        syncStorage();
        return Q_EMIT labWanted(QString::fromStdString(*zipped));
    }
    const auto opened =
        zipped.error().kind == ErrorKind::NotFound ? openedCluster(paths) : tl::unexpected(zipped.error());
    if (opened)
        return start(*opened, paths);
    const auto title = tr("%1 cannot be opened").arg(shownLine(QFileInfo(paths.value(0)).fileName()));
    const auto why = wordsHere(shownText(opened.error().toString()));
    m_open->complain(title, why);
    m_scroll->ensureWidgetVisible(m_open);
    m_open->filesButton()->setFocus(Qt::OtherFocusReason);
    Q_EMIT complained(title + QStringLiteral("\n\n") + why);
}

void ClusterPage::start(const ClusterStart& start, const QStringList& paths)
{
    m_open->complain({}, {});
    RecentClusters::remember(start, paths);
    Q_EMIT startWanted(start);
}

void ClusterPage::chooseFiles()
{
    app::chooseFiles(this,
        {.title = tr("Choose configuration files of Prometheus and Alertmanager"),
            .kinds = tr("Configurations (*.yml *.yaml *.sh *.service *.container *.json *.env *.zip);;All files (*)"),
            .place = m_folder},
        [this](const QStringList& paths) { open(paths); });
}

void ClusterPage::chooseFolder()
{
    app::chooseFolder(this,
        {.title = tr("Choose a folder with configuration files, or a saved cluster"), .place = m_folder},
        [this](const QString& folder) { open({folder}); });
}

void ClusterPage::offer(const QString& what) { m_open->offer(what); }

/// Makes Enter click the focused button, as desktop users expect. Qt only does that in dialogs.
void ClusterPage::keyPressEvent(QKeyEvent* event)
{
    auto* button = qobject_cast<QAbstractButton*>(QApplication::focusWidget());
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && button != nullptr)
        return button->click();
    if (event->key() == Qt::Key_Escape)
        return Q_EMIT backWanted();
    QWidget::keyPressEvent(event);
}

void ClusterPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

void ClusterPage::dress()
{
    const auto& colors = Theme::instance().colors();
    m_back->setIcon(symbolIcon(Symbol::Back, colors.text));
    m_theme->setIcon(symbolIcon(Symbol::Theme, colors.text));
    m_recentTitle->setFont(Theme::font(1.15, QFont::DemiBold));
    arrange();
}

/// Stacks the two cards in a narrow window, with the card for opening files on top.
void ClusterPage::arrange()
{
    constexpr int besideFrom = 980, threeFrom = 980, twoFrom = 620;
    m_cards->setDirection(width() >= atTextSize(besideFrom) ? QBoxLayout::LeftToRight : QBoxLayout::BottomToTop);
    const int columns = width() >= atTextSize(threeFrom) ? 3 : width() >= atTextSize(twoFrom) ? 2 : 1;
    for (int i = 0; i < m_recent.size(); ++i)
        m_recentGrid->addWidget(m_recent[i], i / columns, i % columns);
    for (int i = 0; i < 3; ++i)
        m_recentGrid->setColumnStretch(i, i < columns ? 1 : 0);
}

} // namespace halab::app
