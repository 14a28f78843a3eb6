#pragma once

namespace halab::deploy {

/// From now on labs can ask the linter about their nodes (`lint` in lab.yaml). Programs that open labs call it first.
void lintLabs();

} // namespace halab::deploy
