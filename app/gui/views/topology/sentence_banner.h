#pragma once

// A banner over the top of the topology view that shows the exercise's narration, or the reason for a pause with a
// Continue button. The view reserves space for it even while it is hidden, so it never covers a card and nothing moves
// when it appears.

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
    /// `canvas` holds the topology view and its alternatives. The banner becomes a sibling of `canvas`.
    SentenceBanner(LabController& controller, QStackedWidget& canvas, TopologyView& picture);

    /// Hides the banner while the past is shown, because its text describes the present.
    void setLive(bool live);
    /// Returns the displayed text, or an empty string if the banner is hidden.
    QString sentence() const;

Q_SIGNALS:
    /// Emitted with the reason for a pause, for screen readers.
    void said(const QString& text);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void showSnapshot(const lab::Snapshot& snapshot);
    void tell();
    void tellProgress(double done);
    void say(const std::string& text, bool canGoOn);
    void arrange();
    void dress(qreal letters);
    int pad() const;
    int usualHeight(int width) const;
    int heightOfWords(int width) const;
    int widthOfWords() const;

    LabController& m_controller;
    QStackedWidget& m_canvas;
    TopologyView& m_picture;
    QLabel *m_sentence, *m_more;
    QPushButton* m_goOn;
    std::string m_narration; ///< The exercise's latest narration.
    std::uint64_t m_narrationNumber = 0;
    std::string m_situation; ///< Fingerprint of the nodes and links shortly after m_narration appeared.
    std::vector<std::string> m_waiting; ///< Nodes mentioned in m_narration that were in their peer wait at that time.
    QElapsedTimer m_told;
    Time m_toldAt = zeroTime;
    bool m_isOver = false;
    bool m_isResuming = false; ///< The lab is catching up to restore a step.
    bool m_isLive = true;
    qreal m_letters = 1; ///< Relative to the banner's full font size.
};

} // namespace halab::app
