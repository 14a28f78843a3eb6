#pragma once

// Lies over the picture, at its top, and says large what happens now: the exercise's own words, or why time stands
// still, with a button that lets it go on. The picture keeps room for it, also while there is nothing to say: it covers
// no card, and nothing moves when it comes and goes.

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
    /// `canvas` has the picture, and what stands in its place. The banner becomes its sibling.
    SentenceBanner(LabController& controller, QStackedWidget& canvas, TopologyView& picture);

    /// While the past is shown, it would speak of another moment.
    void setLive(bool live);
    /// What it says now; empty: it is not there.
    QString sentence() const;

Q_SIGNALS:
    /// Why time stands still, for those who do not see it.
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
    std::string m_narration; ///< the exercise's last words
    std::uint64_t m_narrationNumber = 0;
    std::string m_situation; ///< of the nodes and links when these were said
    std::vector<std::string> m_waiting; ///< of the nodes that they speak of: these waited for their turn
    QElapsedTimer m_told;
    Time m_toldAt = zeroTime; ///< in the lab
    bool m_isOver = false; ///< they are about something that has passed
    bool m_isResuming = false; ///< the lab brings a step back
    bool m_isLive = true;
    qreal m_letters = 1; ///< of the theme's
};

} // namespace halab::app
