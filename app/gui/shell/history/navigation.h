#pragma once

// Keeps the URL, title and history of the browser tab in sync with the window.
//
// The history has one entry for each location from the start page to the current page (WindowPages::trail()), so the
// browser's Back button does the same as the window's. The window is authoritative: Back and Forward only ask it to
// navigate, and the history is then adjusted to wherever it ended up.

#include "gui/kit/platform/address.h"
#include "gui/shell/history/opened_files.h"
#include "gui/shell/history/page_location.h"
#include "gui/shell/history/url_parameters.h"

#include <QObject>

#include <functional>
#include <memory>
#include <optional>

namespace halab::app {

class MainWindow;
class NoticeBar;
class TabSessionStore;

class Navigation : public QObject {
    Q_OBJECT

public:
    using LinkOpener = std::function<void(const QString& fragment)>;

    /// Opens what the URL names and reports invalid parameters. `window` becomes the parent.
    Navigation(MainWindow& window, std::unique_ptr<AddressBar> bar, LinkOpener openLink);

    /// Returns true if the browser should ask for confirmation before leaving the page.
    bool shouldConfirmLeave() const;
    NoticeBar& notices() const { return *m_notices; }

private:
    void openInitialUrl();
    void onHistoryEntryChanged();
    void open(const PageLocation& location);
    /// Opens the overlay page of this class over the current page. Returns false if only the user can open it.
    bool reopenOverlay(const QString& className);
    void onPageChanged();
    /// Adjusts the browser history to match the window's current trail of pages.
    void syncHistory();
    /// Moves by `entries` in the browser history, backwards if negative. Completes asynchronously.
    void moveInHistory(qsizetype entries);
    /// Returns the history entry for the last location in m_trail.
    AddressBar::Entry entry() const;

    MainWindow& m_window;
    std::unique_ptr<AddressBar> m_bar;
    LinkOpener m_openLink;
    TabSessionStore* m_sessionStore;
    NoticeBar* m_notices;
    OpenedFiles m_recording{QStringLiteral("recording")}, m_logs{QStringLiteral("logs")};
    UrlParameters m_urlParameters;
    QList<PageLocation> m_trail; ///< The locations in the browser history up to its current entry. Never empty.
    /// Size of m_trail once the pending moveInHistory() completes; 0 if none is pending.
    qsizetype m_expectedTrailSize = 0;
    /// True while a share link is being opened. The browser's URL is not updated during that time.
    bool m_isLinkOpening = false;
    /// The overlay that a reload has closed, until the lab beneath it is restored. The history waits for it, too.
    std::optional<PageLocation> m_reloadedOverlay;
};

/// Returns a UrlParameterChoices that lists the supported languages. Its other members keep their defaults.
UrlParameterChoices languageChoices();

} // namespace halab::app
