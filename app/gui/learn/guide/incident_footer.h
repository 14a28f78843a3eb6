#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

class QPushButton;

namespace halab::app {

class PagerCard;

/// The part of the guide that stays in sight during an incident: its pager and the button for a try, and after the
/// end the buttons that go on.
class IncidentFooter : public QWidget {
    Q_OBJECT

public:
    explicit IncidentFooter(QWidget* parent);

    /// Hides the footer if `guide` has no incident.
    void showGuide(const lab::GuideView& guide);
    /// Shows the buttons. A recording has none.
    void enableButtons() { m_hasButtons = true; }
    /// Leaves the pager out, for a short window.
    void setCompact(bool isCompact) { m_isCompact = isCompact; }
    /// Returns the button that should get the keyboard focus, or nullptr.
    QWidget* firstControl() const;

Q_SIGNALS:
    void nextIncidentRequested();
    void replayRequested();
    void boardRequested();
    void playRequested();
    void evidenceRequested();

private:
    void showPager(const lab::IncidentReport& report);

    PagerCard* m_pager;
    QPushButton* m_playButton;
    QPushButton* m_evidenceButton;
    QWidget* m_buttons;
    QPushButton* m_nextButton = nullptr;
    int m_pageCount = 0; ///< Of the latest try.
    bool m_hasButtons = false, m_isCompact = false;
};

} // namespace halab::app
