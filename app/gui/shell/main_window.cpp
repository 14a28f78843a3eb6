#include "gui/shell/main_window.h"

#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/accessibility/button_accessible.h"
#include "gui/kit/widgets/accessibility/tab_chain.h"
#include "gui/kit/widgets/controls/touch_gestures.h"
#include "gui/kit/widgets/layout_flush.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/course/lab_list.h"
#include "gui/operate/sharing/link_strip.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/export_chooser.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/lab_export.h"
#include "gui/shell/clusters/lab_pairing.h"
#include "gui/shell/clusters/open_menu.h"
#include "gui/shell/clusters/running_clusters.h"
#include "gui/shell/embedded_view.h"
#include "gui/shell/explainer.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/menus/main_menu.h"
#include "gui/shell/opening/file_opener.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/opening/link_controller.h"
#include "gui/shell/opening/progress_file.h"
#include "gui/shell/opening/run_files.h"
#include "gui/shell/storage_strip.h"
#include "gui/shell/teaching.h"
#include "gui/shell/window_geometry.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/panes/run_panes.h"
#include "gui/workspace/recordings/recording_page.h"

#include <QAbstractButton>
#include <QApplication>
#include <QCloseEvent>
#include <QKeyEvent>
#include <QScreen>

namespace halab::app {

MainWindow::MainWindow(const QString& labsFolder, QWidget* parent)
    : QMainWindow(parent)
{
    installPlainTextDefault();
    installButtonAccessible();
    TouchGestures::install();
    setWindowTitle(tr("HA Lab"));
    updateMinimumSize();
    connect(&Theme::instance(), &Theme::changed, this, &MainWindow::updateMinimumSize);
    connect(screen(), &QScreen::availableGeometryChanged, this, &MainWindow::updateMinimumSize); // e.g. a rotated phone
    m_controller = new LabController(this);
    m_pages = new WindowPages(*m_controller, this);
    auto* list = new LabList(labsFolder, this);
    m_labs = new LabOpener(*m_controller, *m_pages, *list);
    m_runs = new RunFiles(*m_controller, *m_pages, *m_labs);
    m_explainer = new Explainer(*m_pages, *m_labs);
    connect(m_runs, &RunFiles::pageCreated, this,
        [this] { m_explainer->connectReplay(m_runs->page()->panes()->whyPage()); });
    m_drill = new LabDrill(*m_controller, *m_pages, *m_runs);
    m_runningClusters = new RunningClusters(*m_pages, *m_explainer, *m_labs, *m_drill);
    connect(homePage(), &HomePage::watchClusterRequested, m_runningClusters, &RunningClusters::choose);
    m_export = new LabExport(*m_controller, *m_pages);
    connect(m_labs, &LabOpener::projectSaveRequested, m_export, &LabExport::saveProject);
    connectPairPage(*m_controller, *m_pages, *m_labs);
    connectOpenMenu(*m_pages);
    new ExportChooser(*m_controller, *m_pages, *m_labs, *m_export);
    m_files = new FileOpener(*m_pages, *m_labs, *m_runs, *m_explainer);
    m_teaching = new Teaching(*m_controller, *m_pages, *m_labs);
    m_links = new LinkController(*m_controller, *m_pages, *m_labs, *m_runs, *m_drill, labsFolder);
    auto* center = new QWidget(this);
    auto* column = makeTightColumn(center);
    for (auto* strip : m_teaching->makeStrips(center))
        column->addWidget(strip);
    auto* storage = new StorageStrip(center);
    connect(storage, &StorageStrip::saveProgressRequested, &m_files->progress(), &ProgressFile::save);
    column->addWidget(storage);
    watchOtherTabs([list] { list->refresh(); }); // safe: in a browser the window is never destroyed
    column->addWidget(m_links->strip());
    column->addWidget(
        isEmbedded() ? new EmbeddedView(*m_controller, *m_pages, center) : static_cast<QWidget*>(m_pages), 1);
    if (auto* embedded = center->findChild<EmbeddedView*>())
        connect(m_links, &LinkController::openingChanged, embedded, &EmbeddedView::setLoading);
    setCentralWidget(center);
    if (!isEmbedded())
        new MainMenu(*this);
    setFrameEnteredHandler([this](bool isForward) { takeKeyboardFocus(isForward); });
    homePage()->setCourse(list->course());
    connect(list, &LabList::changed, homePage(), [this, list] { homePage()->setCourse(list->course()); });
    homePage()->focusFirst();
    if (labsFolder.isEmpty() || m_labs->labs().isEmpty())
        QMetaObject::invokeMethod(
            this, [this] { showMessageBox(this, tr("HA Lab found no exercises. Install it again.")); },
            Qt::QueuedConnection);
}

MainWindow::~MainWindow()
{
    m_teaching->endPresentation();
    m_controller->close();
}

LabPage* MainWindow::labPage() const { return m_pages->lab(); }
HomePage* MainWindow::homePage() const { return m_pages->home(); }
bool MainWindow::isInLab() const { return m_pages->isInLab(); }
void MainWindow::goHome() { m_labs->goHome(); }

void MainWindow::openLab(const QString& labId, const QString& timing, double speed)
{
    m_labs->open(labId, {.timing = timing, .speed = speed});
}

void MainWindow::openFolder(const QString& folder, const QString& timing, double speed)
{
    m_labs->openFolder(folder, {.timing = timing, .speed = speed});
}

/// Completes pending layouts before painting, so that no widget is drawn at a stale position.
bool MainWindow::event(QEvent* event)
{
    if (event->type() == QEvent::UpdateRequest)
        flushLayoutRequests();
    return QMainWindow::event(event);
}

/// Sets the window's minimum size to the smallest readable size, but to at most 90% of the screen.
void MainWindow::updateMinimumSize()
{
    constexpr int widthMin = 36, heightMin = 22; // in characters
    constexpr double screenShare = 0.9;
    const QSize available = screen()->availableSize() * screenShare;
    setMinimumSize((QSize(widthMin, heightMin) * Theme::letter()).boundedTo(available));
}

void MainWindow::closeEvent(QCloseEvent* event)
{
    if (m_labs->hasUnsavedWork()) {
        event->ignore();
        return m_labs->leaveLab([this] { close(); });
    }
    if (m_teaching->hasUnsavedResults()) {
        event->ignore();
        return m_teaching->closeClass([this] { close(); });
    }
    m_teaching->closeClass([] {});
    m_teaching->endPresentation();
    saveWindowGeometry(*this);
    QMainWindow::closeEvent(event);
}

void MainWindow::takeKeyboardFocus(bool isForward)
{
    labPage()->updateTabOrder();
    enterTabChain(*this, isForward);
}

bool MainWindow::focusNextPrevChild(bool next)
{
    return (isAtEndOfTabChain(*this, next) && leaveFrame()) || QMainWindow::focusNextPrevChild(next);
}

/// Makes Enter click the focused button, as Space does.
void MainWindow::keyPressEvent(QKeyEvent* event)
{
    auto* button = qobject_cast<QAbstractButton*>(QApplication::focusWidget());
    if ((event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter) || !button || event->isAutoRepeat())
        return QMainWindow::keyPressEvent(event);
    button->click();
}

} // namespace halab::app
