#pragma once

#include <QWidget>

#include <cstdint>
#include <string>

class QLabel;
class QPushButton;

namespace halab::app {

class LabController;

/// The strip above the topology view. It shows the exercise's caption, or the reason for a pause. Its button continues
/// a paused lab, or skips a long wait. The strip keeps its height, so a caption neither covers nor moves anything.
class CaptionStrip : public QWidget {
    Q_OBJECT

public:
    CaptionStrip(LabController& controller, QWidget* parent);

    /// Empties the strip while the past is shown, because its text describes the present.
    void setLive(bool live);
    /// Shows `banner`, which says what the picture holds instead of the present. An empty string ends that.
    void setBanner(const std::string& banner);
    /// Returns the displayed text, or an empty string.
    QString sentence() const { return accessibleName(); }

Q_SIGNALS:
    void presentRequested();
    /// Emitted with the reason for a pause, for screen readers.
    void pauseAnnounced(const QString& text);
    /// Emitted before the button that has the keyboard focus disappears.
    void focusedButtonRemoved();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    enum class Offer { Nothing, Continue, SkipWait, Present };

    /// Returns the button of the current offer. Without an offer, returns the hidden button "Continue".
    QPushButton* offeredButton() const;
    void refresh();
    void showProgress(double fraction);
    void setContent(const std::string& text, Offer offer);
    void updateLayout();

    LabController& m_controller;
    QLabel* m_sentence;
    QPushButton *m_continueButton, *m_skipButton, *m_presentButton;
    std::string m_banner;
    std::string m_text;
    Offer m_offer = Offer::Nothing;
    /// The number of the last caption that began while the lab was catching up. The student did not see its event.
    std::uint64_t m_replayedCaption = 0;
    bool m_wasCatchingUp = false;
    bool m_isLive = true;
};

} // namespace halab::app
