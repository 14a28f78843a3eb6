#pragma once

#include "common/talk/talk.h"
#include "gui/teach/present/scene_frame.h"
#include "gui/teach/present/talk_position.h"

#include <QObject>

#include <optional>

namespace halab::app {

/// Keeps the position in a talk, for the Presenter. The talk's cards, and the scenes of its finished demos, are pages
/// that cover the running lab. The next lab starts behind them, so that the audience does not wait for it.
class TalkNavigator : public QObject {
    Q_OBJECT

public:
    explicit TalkNavigator(Talk talk);

    /// Starts the talk at `place`, or at its beginning, and requests its next lab.
    void start(const std::optional<TalkPlace>& place);
    /// Keeps the scenes of the demo that has ended, shows the card after them, and requests the next lab. Does nothing
    /// if no part is left.
    void continueAfter(const QList<SceneFrame>& finishedDemo);
    /// Called when the lab of labRequested() opens. Until then, the last page stays.
    void onLabOpening() { m_isLabOpen = true; }
    /// Goes to the next page, or from the last one to the lab. Requires a page().
    void next();
    /// Goes to the previous page, or from the lab to the last one.
    void back();

    /// Returns the page that covers the lab, or nullptr if the lab is shown.
    const SceneFrame* page() const { return m_index < m_pages.size() ? &m_pages[m_index] : nullptr; }
    const Talk& talk() const { return m_talk; }
    /// Returns the place of the current card or demo, or std::nullopt on a scene of a demo that has ended.
    std::optional<TalkPlace> place() const;
    bool hasPages() const { return !m_pages.isEmpty(); } ///< Returns false for the demo of a single lab.
    /// Returns the scene after the current page, or after the demo if the lab is shown. Returns nullptr if the lab or
    /// the end comes next.
    const lab::Scene* upcomingScene() const;
    /// Returns the part whose lab runs or has been requested, or nullptr after the last demo.
    const TalkPart* labPart() const { return m_labPart; }
    /// Returns true if nothing follows the current page, or the demo if the lab is shown.
    bool isAtEnd() const { return !upcomingScene() && !(page() && m_labPart); }

Q_SIGNALS:
    /// Asks to open the lab of labPart().
    void labRequested();

private:
    /// Adds the cards up to the next lab, and makes that the labPart().
    void addCards();

    Talk m_talk;
    std::size_t m_nextPart = 0;
    const TalkPart* m_labPart = nullptr;
    bool m_isLabOpen = false;
    QList<SceneFrame> m_pages;
    QMap<qsizetype, TalkPlace> m_cardPlaces; ///< By index in `m_pages`.
    qsizetype m_index = 0;
};

} // namespace halab::app
