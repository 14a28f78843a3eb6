#pragma once

// A banner at the top of the topology view. It shows either the exercise's narration, or the reason for a pause and a
// Continue button. The view reserves space for two typical sentences even while the banner is hidden. That keeps the
// banner clear of the cards, and no card moves when it appears.

#include "exercise/snapshot.h"

#include <QElapsedTimer>
#include <QFrame>

#include <string>
#include <vector>

class QLabel;
class QPushButton;
class QStackedWidget;

namespace halab::app {

class LabController;
class TopologyView;

class SentenceBanner : public QFrame {
    Q_OBJECT

public:
    /// Creates the banner as a sibling widget of `canvas`. `canvas` is the stack that holds the topology view and the
    /// views that can replace it.
    SentenceBanner(LabController& controller, QStackedWidget& canvas, TopologyView& topologyView);

    /// Hides the banner while the past is shown, because its text describes the present.
    void setLive(bool live);
    /// Returns the displayed text, or an empty string if the banner is hidden.
    QString sentence() const;

Q_SIGNALS:
    /// Emitted with the reason for a pause, for screen readers.
    void pauseAnnounced(const QString& text);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void showSnapshot(const lab::Snapshot& snapshot);
    void updateText();
    void showProgress(double fraction);
    void showText(const std::string& text, bool canContinue);
    void updateLayout();
    void setFontScale(qreal fontScale);
    int padding() const;
    int reservedHeight(int width) const;
    int textHeight(int width) const;
    int textWidth() const;

    LabController& m_controller;
    QStackedWidget& m_canvas;
    TopologyView& m_topologyView;
    QLabel *m_sentence, *m_details;
    QPushButton* m_continueButton;
    std::string m_narration; ///< The exercise's latest narration.
    std::uint64_t m_narrationNumber = 0;
    /// Fingerprint of the node and link states, taken shortly after m_narration appeared. The narration is outdated
    /// once the current states have a different fingerprint.
    std::string m_situationKey;
    /// The Alertmanagers that were waiting for their peers shortly after the current narration appeared. Includes only
    /// those that the narration mentions.
    std::vector<std::string> m_waitingNodes;
    QElapsedTimer m_narrationAge;
    Time m_narrationLabTime = zeroTime;
    bool m_isNarrationStale = false;
    /// True while the lab fast-forwards through earlier actions to restore an exercise step.
    bool m_isResuming = false;
    bool m_isLive = true;
    qreal m_fontScale = 1; ///< The current font size, as a fraction of the banner's full font size.
};

} // namespace halab::app
