import './ui/base.css';
import './ui/components.css';
import './frame/frame.css';
import { render } from 'preact';
import { App } from './frame/app';
import { keepDatesWhole } from './ui/dates';

keepDatesWhole();
render(<App />, document.getElementById('app') as HTMLElement);
