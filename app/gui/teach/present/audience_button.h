#pragma once

class QPushButton;
class QWidget;

namespace halab::app {

class Presenter;

/// Returns the button that emits Presenter::audienceRequested(), for the projector and the notes. It is hidden in a
/// browser, which cannot host a class.
QPushButton* makeAudienceButton(Presenter& presenter, QWidget* parent);

} // namespace halab::app
